/** At Auto speed, time stands still for a moment at each decisive event, so that the picture shows what the headline says. */
import { type FrameNumber, MOMENTS, type Moment, type MomentType, type VirtualTime } from '#sim';

/** Seconds for which time stands still. */
export const HOLD_SECONDS = 1.5;

/** The moments that only prepare or sum up other events. */
const WITHOUT_HOLD: ReadonlySet<MomentType> = new Set<MomentType>(['minor', 'writes', 'no-majority', 'typed', 'compaction', 'retry']);

/** One type of event is held at most this many times within so many seconds, so that repetition stays quick. */
const REPETITION = { most: 2, seconds: 30 };

/** A cluster of more than `nodes` nodes holds only at moments of this weight, such as a win or a crash. */
const LARGE_CLUSTER = { nodes: 9, weight: 5 };

/** Invariant: no frame up to `#passed` is held again, and a hold is under way only while `#secondsLeft` is above 0. */
export class Holds {
  #passed: FrameNumber = 0;
  #secondsLeft = 0;
  /** The holds of the last `REPETITION.seconds`. */
  #recent: readonly { readonly type: MomentType; readonly age: number }[] = [];

  /** Ends any hold, after a seek or a command. A command's own step is held next, because the user has not seen it yet. */
  restart(cursor: FrameNumber, moment: Moment | null): void {
    const isCommand = moment?.frame === cursor && (moment.type === 'write' || moment.parts[0]?.command !== undefined);
    this.#passed = isCommand ? cursor - 1 : cursor;
    this.#secondsLeft = 0;
  }

  /** After a pause, the next events count as new. */
  forgetRepetition(): void {
    this.#recent = [];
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
    this.#recent = [...this.#recent, { type: due.type, age: 0 }];
  }

  pass(seconds: number): void {
    this.#secondsLeft = Math.max(0, this.#secondsLeft - seconds);
    this.#recent = this.#recent.map(({ type, age }) => ({ type, age: age + seconds })).filter(({ age }) => age < REPETITION.seconds);
  }

  isHolding(): boolean {
    return this.#secondsLeft > 0;
  }

  #deservesHold({ type }: Moment, nodeCount: number): boolean {
    if (WITHOUT_HOLD.has(type)) return false;
    if (nodeCount > LARGE_CLUSTER.nodes && MOMENTS[type].weight < LARGE_CLUSTER.weight) return false;
    // An entry that is overwritten is in sight only during its hold.
    return type === 'repair' || this.#recent.filter((each) => each.type === type).length < REPETITION.most;
  }
}
