/** Scrolls along the lanes. The box is reversed, so that it rests at the current step without a script; only what is in view is drawn. */
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { followEnd, type Layout } from '#view/space-time';
import { DiagramPicture } from './picture.tsx';
import styles from './space-time.module.css';

interface ScrollerProps {
  readonly layout: Layout;
  readonly zoom: number;
  /** The length in view, before the zoom. */
  readonly length: number;
}

/** The part of the view that stays before an event that the keyboard has moved to. */
const LEAD = 0.4;

export function Scroller({ layout, zoom, length }: ScrollerProps): ReactNode {
  const { isDown, size } = layout.grid;
  const { step } = layout.diagram.to;
  const box = useRef<HTMLDivElement>(null);
  const [scrolled, setScrolled] = useState({ step, back: 0 });
  const hidden = useRestingStart(layout, length);
  const start = Math.max(0, hidden - (scrolled.step === step ? scrolled.back : 0));
  const scrollBack = (back: number): void => box.current?.scrollTo(isDown ? { top: -back * zoom } : { left: -back * zoom });
  useLayoutEffect(() => {
    if (scrolled.step === step || scrolled.back === 0) return;
    box.current?.scrollTo(0, 0);
    setScrolled({ step, back: 0 });
  }, [scrolled, step]);
  const reveal = (along: number): void => {
    if (along < start || along > start + length) scrollBack(hidden - along + LEAD * length);
  };
  const [whole, across] = [(hidden + length) * zoom, size * zoom];
  return (
    <div
      ref={box}
      className={styles.scroller}
      data-hides-start={start > 0}
      data-fits={hidden === 0}
      onScroll={({ currentTarget }) => setScrolled({ step, back: -(isDown ? currentTarget.scrollTop : currentTarget.scrollLeft) / zoom })}
      onWheel={({ currentTarget, deltaX, deltaY, ctrlKey }) => !isDown && !ctrlKey && deltaX === 0 && currentTarget.scrollBy(deltaY, 0)}
      style={isDown ? { width: across, height: length * zoom } : { width: length * zoom }}
    >
      <div className={styles.whole} style={isDown ? { width: across, height: whole } : { width: whole, height: across }}>
        <DiagramPicture layout={layout} zoom={zoom} start={start} length={length} onReveal={reveal} />
      </div>
    </div>
  );
}

/** Returns where the view begins unless the user scrolls. After a refit, it ends with the diagram. */
function useRestingStart({ spacing, length }: Layout, room: number): number {
  const kept = useRef<{ readonly spacing: Layout['spacing']; readonly start: number }>(undefined);
  const start = kept.current?.spacing === spacing ? followEnd(kept.current.start, length, room) : Math.max(0, length - room);
  kept.current = { spacing, start };
  return start;
}
