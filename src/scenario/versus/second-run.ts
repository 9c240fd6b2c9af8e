/** Makes the second run of a comparison, and says which of its commands go with which of the first. */
import { type Anchor, type FrameNumber, LocalRun, type Pair, type RunOptions } from '#sim';
import type { Versus } from '../file/versus.ts';
import { framesOfActs } from '../frames-of-acts.ts';
import { replayInSteps } from '../run.ts';
import type { Scenario } from '../scenario.ts';
import { transferInSteps } from '../transfer/transfer.ts';
import type { PlayedRun, Transfer } from '../transfer/types.ts';
import { branchAnchors } from './branch.ts';

export interface SecondRun extends PlayedRun {
  readonly anchors: readonly Anchor[];
  /** The frames of the first command, if both runs have it. */
  readonly firstCommands: Pair<FrameNumber> | undefined;
  /** The fate of each command. A branch has commands of its own, and no transfer. */
  readonly transfer: Transfer | undefined;
}

export function secondCluster(first: Scenario, versus: Versus): Scenario['cluster'] {
  return versus.type === 'options' ? versus.cluster : first.cluster;
}

/** Yields the number of each frame that it makes. `options` must serve `secondCluster`. */
export function* secondRunInSteps(first: PlayedRun, versus: Versus, options: RunOptions): Generator<FrameNumber, SecondRun> {
  if (versus.type === 'branch') {
    const run = new LocalRun(versus.scenario.cluster, versus.scenario.seed, options);
    yield* replayInSteps(run, versus.scenario, framesOfActs(versus.scenario));
    const { frames } = run;
    return {
      scenario: versus.scenario,
      frames,
      anchors: branchAnchors([first.frames, frames]),
      firstCommands: undefined,
      transfer: undefined,
    };
  }
  const without = versus.type === 'without' ? versus.position : undefined;
  const transfer = yield* transferInSteps(first, secondCluster(first.scenario, versus), { ...options, without, redirectsRequests: true });
  const { scenario, frames, commands } = transfer;
  const anchors = commands.map(
    ({ sourceFrame, frame, isGiven }): Anchor =>
      isGiven ? { starts: [sourceFrame, frame] } : { starts: [sourceFrame, frame + 1], missingIn: 1 },
  );
  return { scenario, frames, anchors, firstCommands: anchors[0]?.starts, transfer };
}
