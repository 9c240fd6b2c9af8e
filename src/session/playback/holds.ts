/** At Auto speed, time stands still for a moment at each decisive event, so that the picture shows what the headline says. */

import type { FrameNumber, Moment, MomentType, VirtualTime } from '#sim';
import { HoldLimits } from './hold-limits.ts';

/** Seconds for which time stands still. */
export const HOLD_SECONDS = 1.5;

/** The moments that only prepare or sum up other events. */
const WITHOUT_HOLD: ReadonlySet<MomentType> = new Set<MomentType>([
  'minor',
  'writes',
  'no-majority',
  'typed',
  'compaction',
  'retry',
  'waiting',
]);

/** The playhead stops this many microseconds after a held event, so that rounding cannot leave it just before. */
export const JUST_AFTER = 0.5;

/** Invariant: no frame up to `#passed` is held again, and a hold is under way only while `#secondsLeft` is above 0. */
export class Holds {
  #passed: FrameNumber = 0;
  #secondsLeft = 0;
  readonly #limits = new HoldLimits();

  /** Ends any hold, after a seek or a command. A command's own step is held next, because the user has not seen it yet. */
  restart(cursor: FrameNumber, moment: Moment | null): void {
    const isCommand = moment?.frame === cursor && (moment.type === 'write' || moment.parts[0]?.command !== undefined);
    this.#passed = isCommand ? cursor - 1 : cursor;
    this.#secondsLeft = 0;
  }

  /** After a pause, the next events count as new. */
  forgetRepetition(): void {
    this.#limits.clear();
  }

  /** Returns the first of these moments at which time will stand still. The events of a moment share one hold. */
  next(moments: readonly (Moment | null | undefined)[], nodeCount: number): Moment | undefined {
    const held = moments.flatMap((moment) => (moment && this.#deservesHold(moment, nodeCount) ? moment : []));
    return held.find(({ frame }) => frame > this.#passed);
  }

  /** Begins a hold if the playhead has just reached its moment. `time` is that of the frame shown. */
  arrive(moment: Moment | null, cursor: FrameNumber, time: VirtualTime, nodeCount: number): void {
    const due = this.next([moment], nodeCount);
    if (due === undefined || due.frame > cursor) return;
    this.#passed = cursor;
    if (due.time !== time) return;
    this.#secondsLeft = HOLD_SECONDS;
    this.#limits.count(due.type);
  }

  pass(seconds: number): void {
    this.#secondsLeft = Math.max(0, this.#secondsLeft - seconds);
    this.#limits.pass(seconds);
  }

  isHolding(): boolean {
    return this.#secondsLeft > 0;
  }

  #deservesHold({ type }: Moment, nodeCount: number): boolean {
    return !WITHOUT_HOLD.has(type) && this.#limits.allows(type, nodeCount);
  }
}
