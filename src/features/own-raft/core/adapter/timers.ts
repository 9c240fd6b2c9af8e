/** The named timers of one process, on its own clock of ticks. */
import { Random } from '#raft';

interface Timer {
  readonly setAt: number;
  readonly due: number;
}

/** The timer that the stage draws and that a `campaign` command fires, unless the cluster names another. */
export const ELECTION_TIMER = 'election';

export class Timers {
  readonly electionTimer: string;
  /** In the order in which they were set, which breaks ties. */
  readonly #timers = new Map<string, Timer>();
  readonly #random: Random;
  readonly #tickMicros: number;
  #firstElection: number;
  #now = 0;

  /** `firstElection`: the length in ticks of the first election timer of a staged opening; 0 to draw it like any other. */
  constructor(seed: number, tickMicros: number, firstElection: number, electionTimer: string = ELECTION_TIMER) {
    this.electionTimer = electionTimer;
    this.#random = new Random(seed);
    this.#tickMicros = tickMicros;
    this.#firstElection = firstElection;
  }

  get millis(): number {
    return (this.#now * this.#tickMicros) / 1_000;
  }

  names(): readonly string[] {
    return [...this.#timers.keys()];
  }

  pass(ticks: number): void {
    this.#now += ticks;
  }

  /** `min` and `max` are milliseconds. */
  set(name: string, min: number, max: number): void {
    let ticks = Math.ceil(((min + (max > min ? this.#random.below(max - min + 1) : 0)) * 1_000) / this.#tickMicros);
    if (name === this.electionTimer && this.#firstElection > 0) [ticks, this.#firstElection] = [this.#firstElection, 0];
    this.#timers.delete(name);
    this.#timers.set(name, { setAt: this.#now, due: this.#now + ticks });
  }

  /** Returns false if the timer was not running. */
  clear(name: string): boolean {
    return this.#timers.delete(name);
  }

  /** Removes the earliest timer that is due, and returns its name. */
  takeDue(): string | undefined {
    const next = this.#earliest();
    if (next === undefined || next[1].due > this.#now) return undefined;
    this.#timers.delete(next[0]);
    return next[0];
  }

  /** Returns the ticks until the next timer fires; 0 if none is running. */
  wakeIn(): number {
    const next = this.#earliest();
    return next === undefined ? 0 : Math.max(1, next[1].due - this.#now);
  }

  /** Returns the ticks since a timer was set, and its length; zeros if it is not running. */
  progress(name: string): { readonly elapsed: number; readonly length: number } {
    const timer = this.#timers.get(name);
    return timer === undefined ? { elapsed: 0, length: 0 } : { elapsed: this.#now - timer.setAt, length: timer.due - timer.setAt };
  }

  #earliest(): readonly [string, Timer] | undefined {
    let earliest: readonly [string, Timer] | undefined;
    for (const each of this.#timers) if (earliest === undefined || each[1].due < earliest[1].due) earliest = each;
    return earliest;
  }
}
