/** The timeline's handle. The pointer moves it along the timeline's scale, while the keyboard and screen readers move it step by step. */
import { type FormEvent, type PointerEvent, type ReactNode, useLayoutEffect, useMemo, useRef } from 'react';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { timelineScaleOf, useTimelineScale } from '../../state/run-index.ts';
import styles from './scrubber.module.css';

/** The slider extends beyond each end of the line by half of its handle, in pixels. */
const OVERHANG = 8;

/** React rewrites the name and type of an input whenever its props change, so the position is set on the element. */
export function StepSlider(): ReactNode {
  const session = useSession();
  const { transport } = useText().screen;
  const cursor = useSessionState((state) => state.cursor);
  const head = useSessionState((state) => state.head);
  const position = useTimelineScale().positionOf(cursor);
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (input.current === null) return;
    input.current.max = `${head}`;
    input.current.valueAsNumber = cursor;
    input.current.setAttribute('aria-valuetext', transport.position(cursor, head));
    input.current.parentElement?.style.setProperty('--played', `${position}`);
  }, [cursor, head, position, transport]);
  return useMemo(() => {
    const drag = ({ currentTarget, pointerId, clientX }: PointerEvent): void => {
      if (!currentTarget.hasPointerCapture(pointerId)) return;
      const { left, width } = currentTarget.getBoundingClientRect();
      session.seek(timelineScaleOf(session).frameAt((clientX - left - OVERHANG) / (width - 2 * OVERHANG)));
    };
    const grab = (event: PointerEvent): void => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      drag(event);
    };
    const seek = ({ currentTarget }: FormEvent<HTMLInputElement>): void => session.seek(currentTarget.valueAsNumber);
    // A click on a label focuses its input, so the arrow keys continue from where the handle was dropped.
    return (
      <label className={styles.slider} onPointerDown={grab} onPointerMove={drag}>
        <input ref={input} type="range" min={0} step={1} aria-label={transport.scrubber} onInput={seek} />
      </label>
    );
  }, [session, transport]);
}
