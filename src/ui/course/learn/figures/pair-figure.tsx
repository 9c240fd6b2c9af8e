/** A run with a rule and the same run without it. The figure shows how both end, and tells the rule's story in their place on request. */

import { type ReactNode, type RefObject, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { ruleAddress, ruleById } from '#scenario';
import { COURSE_WORDS } from '#view/text';
import { StoryPlayer } from '../../../compare/comparison-parts.tsx';
import { Button } from '../../../controls/button.tsx';
import { ignoreRepeatedClicks } from '../../../controls/double-click.ts';
import { useEscape } from '../../../controls/escape-stack.ts';
import { Icon } from '../../../controls/icon.tsx';
import { offerFocus, reveal } from '../../../controls/offer-focus.ts';
import { useWords } from '../../../feature-text.ts';
import { type PlacedPicture, RUN_PICTURES, type RunPictureSpec } from '../../content/pictures/pictures.ts';
import { RunPicture, usePictureFragment } from '../../slides/pictures/run-picture.tsx';
import styles from './figure.module.css';

interface PairFigureProps {
  readonly withRule: PlacedPicture;
  readonly withoutRule: PlacedPicture;
  readonly chapter: string;
}

export function PairFigure({ withRule, withoutRule, chapter }: PairFigureProps): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const spec = RUN_PICTURES[withoutRule.name] as RunPictureSpec;
  const story = spec.answers && ruleById(spec.answers);
  const title = words.figure.pair;
  const figure = useRef<HTMLElement>(null);
  const { isTold, tell, close } = useFigureStory(figure);
  const stillsFragment = usePictureFragment(withoutRule.name, chapter);
  // The stills of the paper's figures are from other runs than their stories. The link opens the runs that are shown.
  const link = <a href={isTold && story ? ruleAddress(story) : stillsFragment}>{words.figure.open}</a>;
  return (
    <figure
      ref={figure}
      className={`${styles.figure} ${styles.pair}`}
      aria-label={title}
      tabIndex={-1}
      data-density="dense"
      data-pair={withRule.name}
    >
      <div className={styles.head}>
        <b>{title}</b>
        {isTold && (
          <Button kind="icon" label={words.figure.closeStory} data-paper="no" onClick={close}>
            <Icon name="close" size={16} />
          </Button>
        )}
      </div>
      {isTold && story && (
        <div className={styles.story} data-paper="no">
          <StoryPlayer rule={story} link={link} frame={figure} />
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
            <Button kind="strong" data-tells-story="" onClick={tell}>
              {words.figure.tellStory}
            </Button>
          )}
        </div>
      )}
    </figure>
  );
}

interface FigureStory {
  readonly isTold: boolean;
  readonly tell: () => void;
  readonly close: () => void;
}

/** Switches between the stills and the story. The pressed button disappears each time, so the focus must be moved. */
function useFigureStory(figure: RefObject<HTMLElement | null>): FigureStory {
  const [isTold, setTold] = useState(false);
  const show = (tellsStory: boolean): void => {
    flushSync(() => setTold(tellsStory));
    const focused = tellsStory ? figure.current : figure.current?.querySelector<HTMLElement>('[data-tells-story]');
    offerFocus(focused);
    // On a phone, the stills may be taller than the window.
    for (const element of [figure.current, focused]) reveal(element);
    ignoreRepeatedClicks();
  };
  const close = (): void => show(false);
  useEscape('overlay', close, () => isTold && isInWindow(figure.current));
  return { isTold, tell: () => show(true), close };
}

function isInWindow(element: HTMLElement | null): boolean {
  const box = element?.getBoundingClientRect();
  return box !== undefined && box.bottom > 0 && box.top < window.innerHeight;
}
