/** A run with a rule and the same run without it. Both play in place, and end in the pictures that their captions describe. */
import { type ReactNode, useRef, useState } from 'react';
import { Button } from '../../../controls/button.tsx';
import { Icon } from '../../../controls/icon.tsx';
import { lazy } from '../../../controls/loading/lazy.ts';
import { useText } from '../../../session-context.tsx';
import { type PlacedPicture, RUN_PICTURES, type RunPictureSpec } from '../../content/pictures/pictures.ts';
import { RunPicture } from '../../slides/pictures/run-picture.tsx';
import { useLive } from '../../slides/pictures/visibility.ts';
import styles from './figure.module.css';

const LivePair = lazy(async () => (await import('./live-pair.tsx')).LivePair);

interface PairFigureProps {
  readonly withRule: PlacedPicture;
  readonly withoutRule: PlacedPicture;
  readonly chapter: string;
}

export function PairFigure({ withRule, withoutRule, chapter }: PairFigureProps): ReactNode {
  const { figure: words } = useText().course;
  const element = useRef<HTMLDivElement>(null);
  const { isLive, start, stop } = useLive(element);
  const [isPaused, setPaused] = useState(false);
  const [ruleBox, setRuleBox] = useState<HTMLElement | null>(null);
  const [harmBox, setHarmBox] = useState<HTMLElement | null>(null);
  const isPlaying = isLive && !isPaused;
  const toggle = (): void => {
    setPaused(isPlaying);
    start();
  };
  const spec = RUN_PICTURES[withoutRule.name] as RunPictureSpec;
  return (
    <div ref={element} className={styles.pair} data-pair={withRule.name}>
      <RunPicture {...withRule} page="" chapter={chapter} imageRef={setRuleBox} />
      <Button kind="strong" onClick={toggle}>
        <Icon name={isPlaying ? 'pause' : 'play'} size={16} />
        {isPlaying ? words.pause : words.playBoth}
      </Button>
      <RunPicture {...withoutRule} page="" chapter={chapter} imageRef={setHarmBox} />
      {isLive && ruleBox && harmBox && <LivePair {...{ spec, ruleBox, harmBox, isPaused }} onEnd={stop} />}
    </div>
  );
}
