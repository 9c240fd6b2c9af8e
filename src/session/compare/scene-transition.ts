/**
 * The pace at which a story plays from one scene to the next. A message is in flight for long enough to be read, and quiet stretches pass
 * as quickly as one message does.
 *
 * Invariant: the time that it returns never decreases, and stays before the destination's.
 */
import type { RuleScene } from '#scenario';
import type { VirtualTime } from '#sim';

/** Real seconds for the flight of one message, and the limits for a whole transition. */
const SECONDS = { message: 1, least: 0.6, most: 7 };

/** The time between two events. Its `weight` is its length in flights of a message, at most 1. */
interface Gap {
  readonly from: VirtualTime;
  readonly to: VirtualTime;
  readonly weight: number;
}

export class SceneTransition {
  readonly destination: RuleScene;
  readonly #gaps: readonly Gap[];
  readonly #totalWeight: number;
  /** In real seconds. */
  readonly #duration: number;
  #elapsed = 0;

  /** `eventTimes` ascend from after `start` to the destination. `latency` is the usual flight of a message. */
  constructor(destination: RuleScene, start: VirtualTime, eventTimes: readonly VirtualTime[], latency: VirtualTime) {
    this.destination = destination;
    this.#gaps = eventTimes.map((to, position) => {
      const from = eventTimes[position - 1] ?? start;
      return { from, to, weight: Math.min(1, (to - from) / latency) };
    });
    this.#totalWeight = this.#gaps.reduce((sum, { weight }) => sum + weight, 0);
    this.#duration = Math.max(SECONDS.least, Math.min(SECONDS.most, this.#totalWeight * SECONDS.message));
  }

  /** Lets real time pass, and returns the virtual time that playback should reach; undefined once the transition is over. */
  advance(seconds: number): VirtualTime | undefined {
    this.#elapsed += seconds;
    if (this.isOver()) return undefined;
    let passed = (this.#totalWeight * this.#elapsed) / this.#duration;
    for (const { from, to, weight } of this.#gaps) {
      if (passed < weight) return from + ((to - from) * passed) / weight;
      passed -= weight;
    }
    return undefined;
  }

  isOver(): boolean {
    return this.#elapsed >= this.#duration;
  }
}
