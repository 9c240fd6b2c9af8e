/** The time row of a comparison: the terms of both runs on one line, the first difference, and the ways to it and to the outcomes. */

import { type ScaleLinear, scaleLinear } from 'd3';
import type { FormEvent, ReactNode } from 'react';
import { useStore } from 'zustand';
import { type FrameNumber, mapPair, SIDES } from '#sim';
import { skipToOutcome } from '../../actions/time/skip.ts';
import { Button } from '../../controls/button.tsx';
import { useBox } from '../../controls/use-box.ts';
import { SessionContext, useSession, useSessionState, useText } from '../../session-context.tsx';
import type { OpenComparison } from '../../state/comparison/comparison.ts';
import { useIsNarrow } from '../../state/layout.ts';
import { useRunIndex } from '../../state/run-index.ts';
import { useStageScene } from '../../state/stage-scene.ts';
import { frameAt, placeOf } from './compared-places.ts';
import styles from './compared-timeline.module.css';
import { StorySteps } from './story-steps.tsx';
import { Tape } from './tape.tsx';

/** `isOwnRow`: it is not a part of the page's time row. */
export function ComparedTimeline({ open, isOwnRow = false }: { readonly open: OpenComparison; readonly isOwnRow?: boolean }): ReactNode {
  return (
    <div className={styles.timeline} data-own-row={isOwnRow} data-paper="no">
      <Line open={open} />
      <ComparedButtons open={open} />
    </div>
  );
}

export function ComparedButtons({ open }: { readonly open: OpenComparison }): ReactNode {
  const session = useSession();
  const { compare: words } = useText();
  const { isAsking, isLesson } = useStageScene();
  const isNarrow = useIsNarrow();
  const hasStart = open.rule !== undefined;
  const outcome = (
    <Button data-moves-run="" disabled={isAsking} title={words.outcomeHint} onClick={() => void skipToOutcome(session)}>
      {words.outcome}
    </Button>
  );
  if (open.story !== undefined && !isLesson) {
    return (
      <>
        {!isNarrow && outcome}
        <StorySteps open={open} />
      </>
    );
  }
  return (
    <>
      {hasStart && (
        <Button data-moves-run="" disabled={isAsking} onClick={() => void open.comparison.showStart()}>
          {words.fromStart}
        </Button>
      )}
      {!(hasStart && isNarrow) && (
        <Button data-moves-run="" disabled={isAsking} onClick={() => void open.comparison.showDifference()}>
          {words.firstDifference}
        </Button>
      )}
      {outcome}
    </>
  );
}

const SLIDER_STEPS = 10_000;
/** The most of the line that the heartbeats after the last key event take. */
const IDLE_SHARE = 0.1;

function lineScale(lastEvent: number, end: number): ScaleLinear<number, number> {
  return scaleLinear([0, lastEvent, end], [0, Math.max(lastEvent / end, 1 - IDLE_SHARE), 1]);
}

/** Pixels that the words of the first difference need beside its mark. */
const LABEL_WIDTH = 100;

/** `part`: the mark's place on the line (0..1). */
function labelSide(part: number, width: number): 'before' | 'after' | 'above' {
  if (Math.max(part, 1 - part) * width < LABEL_WIDTH) return 'above';
  return part > 0.5 ? 'before' : 'after';
}

function Line({ open: { comparison, alignment, story } }: { readonly open: OpenComparison }): ReactNode {
  const { compare: words } = useText();
  const [box, { width }] = useBox();
  const [, second] = comparison.sessions;
  const playing = useSessionState((state) => state.playing);
  useSessionState(({ cursor, head }) => `${cursor} ${head}`);
  useStore(second.store, ({ cursor }) => playing || cursor);
  const shown = mapPair(comparison.sessions, ({ store }) => store.getState().cursor);
  const end = Math.max(1, placeOf(mapPair(alignment.runs, (run) => run.head())));
  const lastEvent = Math.max(...SIDES.map((side) => placeOf(alignment.pairAt(side, comparison.sessions[side].keyEvents().last()))));
  const scale = lineScale(lastEvent, end);
  // A story's decision is its first difference.
  const difference = story === undefined ? comparison.difference() : undefined;
  const value = Math.round(SLIDER_STEPS * scale(placeOf(shown)));
  const seek = ({ currentTarget }: FormEvent<HTMLInputElement>): void => {
    comparison.sessions[0].freeze();
    const moved = currentTarget.valueAsNumber - value;
    // An arrow key moves the slider by one, which may lie between two positions.
    if (Math.abs(moved) === 1) void comparison.sessions[0].stepToKeyEvent(moved > 0 ? 1 : -1);
    else void comparison.seek(...frameAt(alignment, scale.invert(currentTarget.valueAsNumber / SLIDER_STEPS)));
  };
  return (
    <div ref={box} className={styles.line}>
      {SIDES.map((side) => (
        <SessionContext key={side} value={comparison.sessions[side]}>
          <SideTape width={width} scale={(frame) => scale(placeOf(alignment.pairAt(side, frame)))} />
        </SessionContext>
      ))}
      {difference && (
        <span
          className={styles.difference}
          style={{ left: `${100 * scale(placeOf(difference.frames))}%` }}
          data-label={labelSide(scale(placeOf(difference.frames)), width)}
        >
          <span>{words.differenceMark}</span>
        </span>
      )}
      <input
        className={styles.slider}
        type="range"
        min={0}
        max={SLIDER_STEPS}
        value={value}
        aria-label={words.timeline}
        aria-valuetext={words.position(...shown)}
        onChange={seek}
      />
    </div>
  );
}

function SideTape({ width, scale }: { readonly width: number; readonly scale: (frame: FrameNumber) => number }): ReactNode {
  const run = useRunIndex();
  return (
    <div aria-hidden="true">
      <Tape run={run} width={width} scale={scale} />
    </div>
  );
}
