/** The line of all frames: marks for what happened, lanes for how it was, and a slider over them. */

import { type CSSProperties, type FormEvent, memo, type ReactNode, useLayoutEffect, useMemo, useRef } from 'react';
import type { PlacedMark } from '#view/timeline';
import { bandNameSpans, frameScale, lineEnd, placeMarks, termBands } from '#view/timeline';
import { useBox } from '../../controls/use-box.ts';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useRunIndex } from '../../state/run-index.ts';
import { useIsQuestionOpen } from '../../state/stage-scene.ts';
import styles from './scrubber.module.css';
import { ScrubberLanes } from './scrubber-lanes.tsx';
import type { AnyMark } from './scrubber-marks.ts';
import { useAllMarks } from './scrubber-marks.ts';

/** Pixels between two marks at least; a mark's target is this wide. */
const GAP = 16;

/** The font size of a slim line, which is read from the back of a room. */
const SLIM_FONT_SIZE = 14;

interface LineProps {
  /** In pixels. */
  readonly width: number;
  /** The frame at the right end. */
  readonly end: number;
}

/** `isSlim`: the commands stand on the bands of the terms, and there are no further lanes. */
export function Scrubber({ isSlim = false }: { readonly isSlim?: boolean }) {
  const [line, { width }] = useBox();
  const end = useSessionState(({ head }) => lineEnd(head));
  return (
    <div className={styles.scrubber} data-slim={isSlim}>
      <div ref={line} className={styles.line}>
        {isSlim ? <SlimLine width={width} end={end} /> : <FullLine width={width} end={end} />}
        <Slider end={end} />
      </div>
    </div>
  );
}

/** React rewrites the name and type of an input whenever its props change, so the position is set on the element. */
function Slider({ end }: { readonly end: number }) {
  const session = useSession();
  const { transport } = useText().screen;
  const cursor = useSessionState((state) => state.cursor);
  const head = useSessionState((state) => state.head);
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    if (input.current === null) return;
    if (input.current.max !== `${end}`) input.current.max = `${end}`;
    input.current.valueAsNumber = cursor;
    input.current.style.setProperty('--played', `${cursor / Math.max(1, end)}`);
    input.current.setAttribute('aria-valuetext', transport.position(cursor, head));
  }, [cursor, head, end, transport]);
  return useMemo(() => {
    const seek = ({ currentTarget }: FormEvent<HTMLInputElement>): void => {
      session.seek(currentTarget.valueAsNumber);
      // The line may extend beyond the last step.
      currentTarget.valueAsNumber = session.store.getState().cursor;
    };
    return <input ref={input} className={styles.slider} type="range" min={0} step={1} aria-label={transport.scrubber} onInput={seek} />;
  }, [session, transport]);
}

const FullLine = memo(function FullLine({ width, end }: LineProps): ReactNode {
  const marks = useAllMarks();
  const placed = useMemo(() => placeMarks(marks, end, width, GAP), [marks, end, width]);
  return (
    <>
      <Marks placed={placed} />
      <ScrubberLanes end={end} width={width} />
    </>
  );
});

/** A win has no mark here, because its band grows darker and names the winner. */
const SlimLine = memo(function SlimLine({ width, end }: LineProps): ReactNode {
  const text = useText();
  const marks = useAllMarks();
  const run = useRunIndex();
  const placed = useMemo(() => {
    const scale = frameScale(end);
    const reserved = bandNameSpans(termBands(run, run.last.number), (frame) => scale(frame) * width, text, SLIM_FONT_SIZE);
    const commands = marks.filter(({ type }) => type !== 'leader');
    return placeMarks(commands, end, width, GAP, { fontSize: SLIM_FONT_SIZE, reserved });
  }, [marks, run, end, width, text]);
  const starts = placed.flatMap(({ labelSpan }) => labelSpan?.left ?? []);
  return (
    <>
      <Marks placed={placed} />
      <ScrubberLanes end={end} width={width} sharedWith={{ fontSize: SLIM_FONT_SIZE, starts }} />
    </>
  );
});

const Marks = memo(function Marks({ placed }: { readonly placed: readonly PlacedMark<AnyMark>[] }): ReactNode {
  const passedCount = useSessionState(({ cursor }) => placed.findLastIndex(({ mark }) => mark.frame <= cursor) + 1);
  const visible = useIsQuestionOpen() ? placed.slice(0, passedCount) : placed;
  return (
    <div className={styles.marks}>
      {visible.map((each, position) => (
        <MarkButton key={each.mark.frame} placed={each} isAhead={position >= passedCount} />
      ))}
    </div>
  );
});

interface MarkButtonProps {
  readonly placed: PlacedMark<AnyMark>;
  /** The mark comes after the current step, so its headline could name a winner. */
  readonly isAhead: boolean;
}

function MarkButton({ placed: { mark, at, labelShift }, isAhead }: MarkButtonProps): ReactNode {
  const session = useSession();
  const { screen } = useText();
  const name = isAhead && mark.type !== 'bookmark' ? mark.label : mark.name;
  const title = `${name}, ${screen.events.row(mark.frame)}`;
  return (
    <button
      type="button"
      className={styles.mark}
      style={{ left: `${at * 100}%`, '--shift': `${labelShift ?? 0}px` } as CSSProperties}
      data-type={mark.type}
      data-label={labelShift === undefined ? undefined : mark.label}
      data-low=""
      tabIndex={-1}
      aria-label={title.toLowerCase().startsWith(mark.label.toLowerCase()) ? title : `${mark.label}: ${title}`}
      title={title}
      onClick={() => session.seek(mark.frame)}
    />
  );
}
