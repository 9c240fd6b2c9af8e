/** Limits the holds of playback, so that repetition and large clusters stay quick. */
import { MOMENTS, type MomentType } from '#sim';

/** One type of event is held at most this many times within so many seconds. */
const REPETITION = { most: 2, seconds: 30 };

/** A cluster of more than `nodes` nodes holds only at moments of this weight, such as a win or a crash. */
const LARGE_CLUSTER = { nodes: 9, weight: 5 };

/** Invariant: `#recent` lists the holds of the last `REPETITION.seconds`. */
export class HoldLimits {
  #recent: readonly { readonly type: MomentType; readonly age: number }[] = [];

  allows(type: MomentType, nodeCount: number): boolean {
    if (nodeCount > LARGE_CLUSTER.nodes && MOMENTS[type].weight < LARGE_CLUSTER.weight && type !== 'step-down') return false;
    // Each overwritten entry is a loss of its own.
    return type === 'repair' || this.#recent.filter((each) => each.type === type).length < REPETITION.most;
  }

  count(type: MomentType): void {
    this.#recent = [...this.#recent, { type, age: 0 }];
  }

  pass(seconds: number): void {
    this.#recent = this.#recent.map(({ type, age }) => ({ type, age: age + seconds })).filter(({ age }) => age < REPETITION.seconds);
  }

  clear(): void {
    this.#recent = [];
  }
}
