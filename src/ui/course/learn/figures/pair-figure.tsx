/** A run with a rule and the same run without it. The figure shows how both end, and tells the rule's story in their place on request. */
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { ruleById } from '#scenario';
import { StoryPlayer } from '../../../compare/comparison-parts.tsx';
import { Button } from '../../../controls/button.tsx';
import { Icon } from '../../../controls/icon.tsx';
import { reveal } from '../../../controls/offer-focus.ts';
import { useText } from '../../../session-context.tsx';
import { type PlacedPicture, RUN_PICTURES, type RunPictureSpec } from '../../content/pictures/pictures.ts';
import { RunPicture, usePictureFragment } from '../../slides/pictures/run-picture.tsx';
import styles from './figure.module.css';

interface PairFigureProps {
  readonly withRule: PlacedPicture;
  readonly withoutRule: PlacedPicture;
  readonly chapter: string;
}

export function PairFigure({ withRule, withoutRule, chapter }: PairFigureProps): ReactNode {
  const { course: words } = useText();
  const spec = RUN_PICTURES[withoutRule.name] as RunPictureSpec;
  // The pairs of the paper's figures have no story. Their chapters play the figure just before them.
  const story = spec.rule && ruleById(spec.rule);
  const title = words.figure.pair;
  const link = <a href={usePictureFragment(withoutRule.name, chapter)}>{words.figure.open}</a>;
  const figure = useRef<HTMLElement>(null);
  // Undefined until the reader has chosen.
  const [isTold, setTold] = useState<boolean>();
  // The pressed button is gone, and the figure has another height.
  useLayoutEffect(() => {
    if (isTold === undefined) return;
    figure.current?.focus({ preventScroll: true });
    reveal(figure.current);
  }, [isTold]);
  return (
    <figure ref={figure} className={`${styles.figure} ${styles.pair}`} aria-label={title} tabIndex={-1} data-pair={withRule.name}>
      <div className={styles.head}>
        <b>{title}</b>
        {isTold && (
          <Button kind="icon" label={words.figure.closeStory} data-paper="no" onClick={() => setTold(false)}>
            <Icon name="close" size={16} />
          </Button>
        )}
      </div>
      {isTold && story && (
        <div className={styles.story} data-paper="no">
          <StoryPlayer rule={story} link={link} fallback={link} />
        </div>
      )}
      <div className={styles.sides}>
        <RunPicture {...withRule} />
        <RunPicture {...withoutRule} />
      </div>
      {!isTold && (
        <div className={styles.foot} data-paper="no">
          {link}
          {story && (
            <Button kind="strong" onClick={() => setTold(true)}>
              {words.figure.tellStory}
            </Button>
          )}
        </div>
      )}
    </figure>
  );
}
