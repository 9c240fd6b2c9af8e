/** Runs that are played up to their outcomes. */
import { type ClusterSetup, type Command, LocalRun, leaderOf, NEW_CLUSTER } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { finishManualCommand } from '#testkit/sim/run';
import type { NarratedRun } from '../../step/run.ts';
import { narratedRun } from '../../step/stories.testkit.ts';
import type { Outcome } from './outcome.ts';
import { outcomeAt } from './outcome-at.ts';
import { outcomeSearch } from './search.ts';

export class SettlingRun {
  readonly world: LocalRun;
  readonly run: NarratedRun;
  readonly #seed: number;
  readonly #acts: { readonly after: number; readonly command: Command }[] = [];

  constructor(options: Partial<ClusterSetup>, seed: number) {
    const setup = { ...NEW_CLUSTER, ...options };
    this.#seed = seed;
    this.world = new LocalRun(setup, seed, WITH_PROGRAMS);
    this.run = narratedRun(setup, this.world.frames);
    this.world.runTo(setup.voters);
  }

  give(...commands: readonly Command[]): this {
    for (const command of commands) {
      this.#acts.push({ after: this.world.head.number, command });
      this.world.act(command);
      finishManualCommand(this.world);
    }
    return this;
  }

  write(value: string, node: number = leaderOf(this.world.head)?.id ?? 1): this {
    return this.give({ type: 'request', node, op: { type: 'put', key: 'x', value } });
  }

  wait(micros: number): this {
    const end = this.world.head.time + micros;
    while (this.world.head.time < end && this.world.step() !== undefined);
    return this;
  }

  settle(): Outcome | undefined {
    if (this.world.head.manual !== undefined && this.world.head.flights.length > 0) this.give({ type: 'deliver-all' });
    const { within, isReached } = outcomeSearch(this.run, this.world.head.number);
    const end = this.world.head.time + within;
    while (!isReached(this.world.head) && this.world.head.time < end && this.world.step() !== undefined);
    return outcomeAt(this.run, this.world.head.number);
  }

  /** Returns the run so far as a scenario with its frames. */
  played() {
    const scenario = { version: 1, name: 'test', seed: this.#seed, cluster: this.world.setup, acts: [...this.#acts] };
    return { scenario, frames: [...this.world.frames] };
  }

  copy(): SettlingRun {
    const copy = new SettlingRun(this.world.setup, this.#seed);
    for (const { after, command } of this.#acts) {
      copy.world.runTo(after);
      copy.give(command);
    }
    copy.world.runTo(this.world.head.number);
    return copy;
  }
}
