/** The part of a replayed run that belongs to a measure. */
import { allViolations, type Beat, type FileRun, firstViolatedRegion, type Scenario } from '#scenario';
import type { FrameNumber } from '#sim';

export interface RunExcerpt {
  readonly scenario: Scenario;
  /** The file's scenes, and one for each measurement. */
  readonly beats: readonly Beat[];
  readonly from: FrameNumber;
  /** The frame of the first violation, or else of the measurement, or else the last. */
  readonly to: FrameNumber;
  /** The region of that violation, or else the first. */
  readonly region: number;
}

export function excerptOf({ scenario, beats, frames, measures = [] }: FileRun, measure: string): RunExcerpt {
  const { from = 0, frame = frames.length - 1 } = measures.find(({ name }) => name === measure) ?? {};
  const last = frames.at(-1);
  const to = (last && allViolations(last)[0]?.frame) ?? frame;
  const region = last === undefined ? 1 : firstViolatedRegion(last);
  const measured = measures
    .filter(({ isReached }) => isReached)
    .map(({ name, value, frame }) => ({ frame, name: `${name} = ${value}`, note: '' }));
  // A measurement of zero length is shown from the last command before it.
  const lastCommand = frames.findLast(({ number, event }) => number < to && event.type === 'command' && event.by !== 'client')?.number ?? 0;
  return { scenario, beats: [...beats, ...measured], from: from < to ? from : lastCommand, to, region };
}
