/** Learns a program's timing from what its timers do, so that no limit and no rule depends on their names. */
import type { CompletedCall } from '#node';

export interface TimingProfile {
  /** The timer whose call started the first election. Undefined until there has been one. */
  readonly electionTimer: string | undefined;
  /** True if that timer is shorter than the timeout: the program counts ticks, or checks a flag. */
  readonly isPolled: boolean;
  /** An upper estimate of the election timeout, in milliseconds. */
  readonly timeout: number;
}

/** The estimate is never lower, because the network's delays do not shrink with a program's timeouts. */
const LEAST_TIMEOUT = 300;

export class Timing implements TimingProfile {
  electionTimer: string | undefined;
  isPolled: boolean;
  timeout: number;
  /** Until the first election: the longest time for which each timer was set. */
  readonly #lengths = new Map<string, number>();

  constructor(known?: TimingProfile) {
    const profile = known?.electionTimer === undefined ? undefined : known;
    this.electionTimer = profile?.electionTimer;
    this.isPolled = profile?.isPolled ?? false;
    this.timeout = profile?.timeout ?? LEAST_TIMEOUT;
  }

  note({ input, before, after, effects, clock }: CompletedCall): void {
    if (this.electionTimer === undefined && input.type === 'timer' && after.currentTerm > before.currentTerm) {
      const length = this.#lengths.get(input.name) ?? 0;
      this.electionTimer = input.name;
      this.isPolled = clock > length + 1;
      // The first node to time out has drawn a value near the lower end of its range.
      this.timeout = Math.max(LEAST_TIMEOUT, this.isPolled ? 2 * clock : length);
    }
    // A leader may park its election timer far in the future.
    if (after.role === 'leader') return;
    for (const effect of effects) {
      if (effect.type !== 'setTimer' || (this.electionTimer ?? effect.name) !== effect.name) continue;
      this.timeout = Math.max(this.timeout, effect.max);
      if (this.electionTimer === undefined) this.#lengths.set(effect.name, Math.max(this.#lengths.get(effect.name) ?? 0, effect.max));
    }
  }
}
