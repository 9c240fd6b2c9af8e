/** From a scenario to its frames. */
import type { Frame, FrameNumber, LocalRunOptions } from '#sim';
import { LocalRun } from '#sim';
import { framesOfActs } from './frames-of-acts.ts';
import type { Scenario } from './scenario.ts';

export { loadRunOptions } from './run-options.ts';

export interface ScenarioRun {
  /** Frame n stands at place n; fewer than asked for if no event was pending, or if too many messages were in flight. */
  readonly frames: readonly Frame[];
  readonly last: Frame;
  /** Everything that each machine was asked, in order: what brings up a worker in the same state. */
  readonly journals: LocalRun['journals'];
}

/**
 * Runs up to frame `upTo`; by default to the frame of the last act. Acts beyond `upTo` are left out.
 * Throws if the cluster runs etcd and `options.program` is missing.
 */
export function runScenario(scenario: Scenario, upTo: FrameNumber = framesOfActs(scenario), options: LocalRunOptions = {}): ScenarioRun {
  const run = replay(scenario, upTo, options);
  return { frames: run.frames, last: run.head, journals: run.journals };
}

export function replay(scenario: Scenario, upTo: FrameNumber, options: LocalRunOptions): LocalRun {
  const run = new LocalRun(scenario.cluster, scenario.seed, options);
  for (const { after, command, at } of scenario.acts) {
    run.runTo(Math.min(after, upTo));
    // A quiet world never reaches the frame that the act follows.
    if (run.head.number < after || run.head.number >= upTo || run.hasTooManyFlights()) break;
    run.act(command, at);
  }
  run.runTo(upTo);
  return run;
}

/** Like `replay` on a new run, but yields the number of each frame. It stops at the limits of a run, and returns the acts that it gave. */
export function* replayInSteps(run: LocalRun, { acts }: Scenario, upTo: FrameNumber): Generator<FrameNumber, Scenario['acts']> {
  let given = 0;
  while (run.head.number < upTo && run.limitReached() === undefined) {
    const act = acts[given];
    const isDue = act !== undefined && act.after <= run.head.number;
    const frame = isDue ? run.act(act.command, act.at) : run.step();
    if (frame === undefined) break;
    if (isDue) given += 1;
    yield frame.number;
  }
  return acts.slice(0, given);
}
