/** Collects what the chart of the steady writes shows at a step. It reads no later step, and its cost does not grow with the run. */
import type { FrameNumber, VirtualTime } from '#sim';
import { countUpTo, knownAt } from '../summary/facts.ts';
import type { Instant, Outage } from '../summary/outages.ts';
import { typicalOf } from '../summary/steady-writes.ts';
import { commandsBetween, outagesBetween, outagesOf, type SummarizedRun, steadyWritesOf } from '../summary/summary.ts';

/** The chart has at most `most` writes. It drops the oldest `dropped` at once, so that it seldom moves. */
const WRITES = { most: 400, dropped: 100 };

export interface ChartedWrite {
  readonly start: VirtualTime;
  /** The present time, while the client waits. */
  readonly end: VirtualTime;
  /** Undefined while the client waits, and if the write has failed. */
  readonly latency: VirtualTime | undefined;
  readonly hasFailed: boolean;
}

export interface WriteFigures {
  readonly start: VirtualTime;
  readonly now: VirtualTime;
  readonly writes: readonly ChartedWrite[];
  readonly outages: readonly Outage[];
  readonly commands: readonly Instant[];
  /** The total of all outages, including those before the chart's start. */
  readonly outage: VirtualTime;
  /** The typical latency of the latest writes. It is undefined during an outage. */
  readonly latency: VirtualTime | undefined;
  readonly acknowledged: number;
  /** The acknowledged writes that a later leader lacked. */
  readonly missed: number;
}

/** In a comparison, `now` can lie after the step, because a run that waits for the other has no new step. */
export function writeFiguresAt(run: SummarizedRun, step: FrameNumber, now: VirtualTime = run.frame(step).time): WriteFigures {
  const frame = run.frame(step);
  const steady = steadyWritesOf(run, step);
  const count = countUpTo(steady.all, step);
  const records = steady.all.slice(WRITES.dropped * Math.max(0, Math.ceil((count - WRITES.most) / WRITES.dropped)), count);
  const first = records[0]?.frame ?? step;
  const writes = records.flatMap(({ frame: sent, answered, abandoned }): readonly ChartedWrite[] => {
    const end = knownAt(answered ?? abandoned, step);
    const latency = end && answered?.latency;
    // A write that has touched Manual has succeeded, but has no latency.
    if (end !== undefined && latency === undefined && answered?.result.ok) return [];
    const hasFailed = end !== undefined && latency === undefined;
    return [{ start: run.frame(sent).time, end: end === undefined ? now : run.frame(end.frame).time, latency, hasFailed }];
  });
  const outages = outagesBetween(run, first, step, now);
  const isOut = outages.some(({ end }) => end === undefined);
  return {
    start: run.frame(first).time,
    now,
    writes,
    outages,
    commands: commandsBetween(run, first, step).map((command) => ({ frame: command, time: run.frame(command).time })),
    outage: outagesOf(run, step).totalAt(step, now),
    latency: isOut ? undefined : typicalOf(steady.sampleAt(frame))?.answered?.latency,
    acknowledged: frame.steady?.acknowledged ?? 0,
    missed: frame.steady?.lost ?? 0,
  };
}
