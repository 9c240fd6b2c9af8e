/** The line of all frames: marks for what happened, lanes for how it was, and a slider over them. */

import { type CSSProperties, memo, type ReactNode, useMemo } from 'react';
import type { PlacedMark } from '#view/timeline';
import { bandNameSpans, placeMarks, termBands } from '#view/timeline';
import { useBox } from '../../controls/use-box.ts';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useRunIndex, useTimelineScale } from '../../state/run-index.ts';
import { useIsQuestionOpen } from '../../state/stage-scene.ts';
import styles from './scrubber.module.css';
import { ScrubberLanes } from './scrubber-lanes.tsx';
import type { AnyMark } from './scrubber-marks.ts';
import { useAllMarks } from './scrubber-marks.ts';
import { StepSlider } from './step-slider.tsx';

/** The font size of a slim line, which is read from the back of a room. */
const SLIM_FONT_SIZE = 14;

interface LineProps {
  /** In pixels. */
  readonly width: number;
}

/** `isSlim`: the commands stand on the bands of the terms, and there are no further lanes. */
export function Scrubber({ isSlim = false }: { readonly isSlim?: boolean }) {
  const [line, { width }] = useBox();
  return (
    <div className={styles.scrubber} data-slim={isSlim}>
      <div ref={line} className={styles.line}>
        {isSlim ? <SlimLine width={width} /> : <FullLine width={width} />}
        <StepSlider />
      </div>
    </div>
  );
}

/** While a question is open, the marks after the current step could give away its answer. */
function useVisibleMarks(): readonly AnyMark[] {
  const marks = useAllMarks();
  const isAsking = useIsQuestionOpen();
  const until = useSessionState(({ cursor }) => (isAsking ? cursor : Number.POSITIVE_INFINITY));
  return useMemo(() => marks.filter(({ frame }) => frame <= until), [marks, until]);
}

const FullLine = memo(function FullLine({ width }: LineProps): ReactNode {
  const marks = useVisibleMarks();
  const scale = useTimelineScale();
  const placed = useMemo(() => placeMarks(marks, scale, width), [marks, scale, width]);
  return (
    <>
      <Marks placed={placed} />
      <ScrubberLanes width={width} />
    </>
  );
});

/** A win has no mark here, because its band grows darker and names the winner. */
const SlimLine = memo(function SlimLine({ width }: LineProps): ReactNode {
  const text = useText();
  const marks = useVisibleMarks();
  const scale = useTimelineScale();
  const run = useRunIndex();
  const placed = useMemo(() => {
    const reserved = bandNameSpans(termBands(run, run.last.number), (frame) => scale.positionOf(frame) * width, text, SLIM_FONT_SIZE);
    const commands = marks.filter(({ type }) => type !== 'leader');
    return placeMarks(commands, scale, width, { fontSize: SLIM_FONT_SIZE, reserved });
  }, [marks, run, scale, width, text]);
  const starts = placed.flatMap(({ label }) => label?.left ?? []);
  return (
    <>
      <Marks placed={placed} />
      <ScrubberLanes width={width} sharedWith={{ fontSize: SLIM_FONT_SIZE, starts }} />
    </>
  );
});

const Marks = memo(function Marks({ placed }: { readonly placed: readonly PlacedMark<AnyMark>[] }): ReactNode {
  const passedCount = useSessionState(({ cursor }) => placed.findLastIndex(({ mark }) => mark.frame <= cursor) + 1);
  return (
    <div className={styles.marks}>
      {placed.map((each, position) => (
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

function MarkButton({ placed: { mark, x, label }, isAhead }: MarkButtonProps): ReactNode {
  const session = useSession();
  const { screen } = useText();
  const name = useMemo(() => (isAhead && mark.type !== 'bookmark' ? undefined : mark.name()), [mark, isAhead]);
  const words = label?.text ?? mark.label;
  const shift = label === undefined ? 0 : (label.left + label.right) / 2 - x;
  const title = `${name ?? words}, ${screen.events.row(mark.frame)}`;
  return (
    <button
      type="button"
      className={styles.mark}
      style={{ left: x, '--shift': `${shift}px` } as CSSProperties}
      data-type={mark.type}
      data-label={label?.text}
      data-low=""
      tabIndex={-1}
      aria-label={title.toLowerCase().startsWith(words.toLowerCase()) ? title : `${words}: ${title}`}
      title={title}
      onClick={() => session.seek(mark.frame)}
    />
  );
}
