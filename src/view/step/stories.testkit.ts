/** Steps through runs by key events, as the step buttons do. */

import { type ClusterSetup, type Command, type Frame, LocalRun, leaderOf, NEW_CLUSTER } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { plainRun } from '../compare/plain-run.ts';
import { NARRATOR } from '../narrator/step/index.ts';
import type { Sentence } from '../text/references.ts';
import type { NarratedRun } from './run.ts';
import { stepAt } from './step.ts';

export function narratedRun(setup: ClusterSetup, frames: readonly Frame[]): NarratedRun {
  return { ...plainRun(setup, frames), narrator: NARRATOR };
}

export class Demonstration {
  readonly world: LocalRun;
  readonly run: NarratedRun;
  /** The steps shown so far. */
  readonly steps: number[] = [];

  constructor(options: Partial<ClusterSetup>, seed: number) {
    const setup = { ...NEW_CLUSTER, ...options };
    this.world = new LocalRun(setup, seed, WITH_PROGRAMS);
    this.run = narratedRun(setup, this.world.frames);
    this.press();
  }

  get frame(): Frame {
    return this.run.frame(this.steps.at(-1) ?? 0);
  }

  get leader(): number {
    return leaderOf(this.frame)?.id ?? 0;
  }

  press(): Frame {
    while (this.run.keyEvents().stopAfter(this.frame.number) === undefined) this.world.step();
    this.steps.push(this.run.keyEvents().stopAfter(this.frame.number) ?? 0);
    return this.frame;
  }

  /** Returns the number of presses. */
  pressUntil(holds: (frame: Frame) => boolean): number {
    let presses = 0;
    for (; !holds(this.frame) && presses < 200; presses += 1) this.press();
    return presses;
  }

  /** Presses until a leader's round of heartbeats. */
  settle(): void {
    this.press();
    this.pressUntil(({ number }) => this.run.keyEvents().at(number) === undefined);
  }

  act(command: Command): void {
    this.steps.push(this.world.act(command).number);
  }

  write(value: string, node: number = this.leader): void {
    this.act({ type: 'request', node, op: { type: 'put', key: 'x', value } });
  }

  /** Isolates the leader, writes to it and to its successor, and heals the network. */
  loseWrite(): void {
    const old = this.leader;
    this.act({ type: 'partition', groups: [[old], this.frame.nodes.map(({ id }) => id).filter((id) => id !== old)] });
    this.write('8');
    this.pressUntil(() => this.leader !== old);
    this.settle();
    this.write('9');
    this.settle();
    this.act({ type: 'heal-all' });
    const commit = leaderOf(this.frame)?.commit;
    this.pressUntil(({ nodes }) => nodes[old - 1]?.commit === commit);
  }
}

/** Describes a frame of which only the predecessor is at hand. */
export function loneStep(frame: Frame, previous: Frame | undefined, setup: ClusterSetup) {
  return stepAt(
    { ...narratedRun(setup, []), frame: (number) => (number === frame.number ? frame : (previous ?? frame)) },
    frame.number,
    true,
  );
}

export function referencedNodes(...sentences: readonly (Sentence | undefined)[]): readonly number[] {
  return sentences.flatMap((each) => each?.parts ?? []).flatMap(({ reference }) => (reference?.type === 'node' ? reference.numbers : []));
}
