/** The buttons of a lesson's step. The first one gets the focus, so that Enter continues. */

import { type ReactNode, type RefObject, useEffect, useRef } from 'react';
import { offerFocus, reveal } from '../../controls/offer-focus.ts';
import styles from './lesson.module.css';

interface NextProps {
  /** The lesson is still at the step at which it opened. Later, a dot can have the focus merely because the pressed button is gone. */
  readonly isOpening?: boolean;
  /** A button elsewhere that takes the focus instead. */
  readonly main?: RefObject<HTMLElement | null> | undefined;
  readonly children: ReactNode;
}

export function Next({ isOpening = false, main, children }: NextProps) {
  const box = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each set of buttons takes the focus once.
  useEffect(() => {
    const button = main?.current ?? box.current?.querySelector<HTMLElement>('button:not([data-low])');
    // A learner who is about to choose another step would continue instead.
    const isChoosingStep = isOpening && document.activeElement?.matches('[data-step-dot]:not([aria-current])');
    if (!isChoosingStep) offerFocus(button);
    // A small screen scrolls: to the picture while the run plays, and then to the buttons.
    for (const element of button ? [box.current, button] : [document.querySelector('[data-part="stage"]')]) reveal(element);
  }, []);
  return (
    <div ref={box} className={styles.next}>
      {children}
    </div>
  );
}
