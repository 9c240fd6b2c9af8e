/** The key `recording`: the run of a changed or a user's program, packed as in a link. The file plays its answers, and no code runs. */
import type { ClusterSetup, FrameNumber } from '#sim';
import { inflate } from '../pack/inflate.ts';
import { readJson } from '../pack/json.ts';
import type { Scenario } from '../scenario.ts';
import { fromCompact, toCompact } from '../schema.ts';
import { FileTrouble } from './problem.ts';

export interface FileRecording {
  readonly line: number;
  /** The only run for which there are answers. */
  readonly scenario: Scenario;
  readonly lastFrame: FrameNumber;
}

export function readRecording(value: string, at: number, line: number): FileRecording {
  const text = inflate(/^"v1\/(.*)"$/.exec(value)?.[1] ?? '');
  const read = fromCompact(text.ok ? readJson(text.value)?.value : undefined);
  const lastFrame = read.ok ? read.value.cluster.code?.recording?.frames : undefined;
  if (!read.ok || lastFrame === undefined) throw new FileTrouble('bad-recording', at);
  return { line, scenario: read.value, lastFrame };
}

/** Returns a file's cluster with the recorded program. */
export function withRecordedProgram(cluster: ClusterSetup, { scenario }: FileRecording): ClusterSetup {
  const { algorithm, snapshots, code, electionTimer } = scenario.cluster;
  return {
    ...cluster,
    ...(algorithm && { algorithm }),
    ...(snapshots && { snapshots }),
    ...(code && { code }),
    ...(electionTimer !== undefined && { electionTimer }),
  };
}

/** `played` must come from `fromCompact`, which puts its fields in order. */
export function isRecordedRun(played: Scenario, { scenario }: FileRecording): boolean {
  return JSON.stringify(toCompact({ ...played, name: scenario.name })) === JSON.stringify(toCompact(scenario));
}
