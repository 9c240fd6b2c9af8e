/** The message bus of etcd servers, which can refuse each other's certificates. */
import type { Message } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { LinkView } from '../frame.ts';
import type { Link } from '../network/link.ts';
import { type Departure, isOnLink, Network } from '../network/network.ts';
import { Refusals, type RefusedLink } from './refusals.ts';

/**
 * Owns the list of links on which a certificate is refused.
 *
 * Invariant: a refused link behaves as if it were cut, but its settings do not change, so no command can heal it.
 */
export class EtcdNetwork extends Network {
  #refusals = new Refusals();

  /** Replaces the list of refused links, and loses the messages that are on them. */
  refuse(refused: readonly RefusedLink[], now: VirtualTime): void {
    if (JSON.stringify(refused) === JSON.stringify(this.#refusals.list)) return;
    this.#refusals = new Refusals(refused);
    for (const flight of this.list()) {
      if (isOnLink(flight) && this.#refusals.blocks(flight.message)) this.lose(flight, 'cut', now);
    }
  }

  protected override depart(link: Link, message: Message, now: VirtualTime): Departure {
    if (this.#refusals.blocks(message)) return { fate: 'cut', message, sentAt: now, due: now };
    return super.depart(link, message, now);
  }

  override get changedLinks(): readonly LinkView[] {
    return this.#refusals.over(this.links);
  }
}
