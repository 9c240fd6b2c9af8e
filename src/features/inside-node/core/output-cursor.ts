import type { AnyFact } from '#node';
import { type Flight, type Frame, sendOrderOf, sentBy } from '#sim';

/**
 * Walks through the facts and the messages of one event. Those before `nextFact` and `nextFlight` already belong to a substep, and both
 * positions only move forwards.
 */
export class OutputCursor {
  protected readonly facts: readonly AnyFact[];
  protected readonly flights: readonly Flight[];
  protected nextFact = 0;
  protected nextFlight = 0;
  /** For each message, the number of facts before it. Only an etcd server records this. */
  private readonly factsBefore: readonly number[] | undefined;

  constructor(frame: Frame) {
    this.facts = frame.facts;
    // Duplicates are made by the network, so they are no part of what the node did.
    this.flights = sentBy(frame).filter(({ copyOf }) => copyOf === 0);
    this.factsBefore = sendOrderOf(frame);
  }

  /** Returns true if the message is known to follow a fact that has no substep yet. */
  protected awaitsFact(flight: Flight): boolean {
    return this.factsBefore !== undefined && (this.factsBefore[this.flights.indexOf(flight)] ?? 0) > this.nextFact;
  }

  /** Returns false if the next fact is known to follow a message that has no substep yet. */
  protected isFactDue(): boolean {
    return (this.factsBefore?.[this.nextFlight] ?? Number.POSITIVE_INFINITY) > this.nextFact;
  }

  /** Takes the next facts, as long as they are wanted. */
  protected take(wanted: (fact: AnyFact) => boolean, most = Number.POSITIVE_INFINITY): readonly AnyFact[] {
    const from = this.nextFact;
    while (
      this.nextFact < this.facts.length &&
      this.nextFact - from < most &&
      this.isFactDue() &&
      wanted(this.facts[this.nextFact] as AnyFact)
    )
      this.nextFact += 1;
    return this.facts.slice(from, this.nextFact);
  }
}
