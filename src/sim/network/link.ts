/** A link carries the messages from one node to another. The opposite direction is a separate link. */
import type { Message, MessageType, NodeId, Random } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { LinkView, LossReason } from '../frame.ts';
import type { ClusterSetup } from '../setup.ts';
import { STREAM, stream } from '../streams.ts';
import type { Links } from './links.ts';

/** The outcome of sending a message: it travels, it is held, or it is lost for the given reason. */
export type Fate = 'flying' | 'held' | LossReason;

const MESSAGE_HEADER_BYTES = 64;
const ENTRY_HEADER_BYTES = 16;
const MICROS_PER_SECOND = 1_000_000;

interface Connection {
  /** When the latest message arrives. */
  lastArrival: VirtualTime;
  /** When the sender will have transmitted all its messages so far, at the cluster's bandwidth. */
  busyUntil: VirtualTime;
}

/**
 * Owns the randomness and the connections of one link, and decides whether a message is lost and when it arrives.
 *
 * Invariants:
 * - Loss, duplication and delay each have their own random stream, which is used only while that fault is switched on.
 *   Changing one fault therefore never shifts the random numbers of another fault, or of another link.
 * - Unless the link has `reorder`, the arrival times on a connection never decrease, as with TCP.
 */
export class Link {
  settings: LinkView;
  /** The table from which `settings` was read. */
  #links: Links;
  readonly #setup: ClusterSetup;
  readonly #seed: number;
  readonly #mainConnection: Connection = { lastArrival: 0, busyUntil: 0 };
  readonly #snapshotConnection: Connection = { lastArrival: 0, busyUntil: 0 };
  /** Indexed by the values of `STREAM`. They are created on first use, because a cluster can have 10,000 links. */
  readonly #streams: Random[] = [];

  constructor(from: NodeId, to: NodeId, links: Links, setup: ClusterSetup, seed: number) {
    this.settings = links.view(from, to);
    this.#links = links;
    this.#setup = setup;
    this.#seed = seed;
  }

  /** Reads the settings again if a command has replaced the table. */
  refresh(links: Links): void {
    if (links === this.#links) return;
    this.settings = links.view(this.settings.from, this.settings.to);
    this.#links = links;
  }

  decideFate(type: MessageType): Fate {
    const { settings } = this;
    if (settings.cut) return 'cut';
    if (settings.drops.includes(type)) return 'filter';
    if (isHeld(settings, type)) return 'held';
    return this.#happens(STREAM.loss, settings.loss) ? 'chance' : 'flying';
  }

  decideToDuplicate(): boolean {
    return this.#happens(STREAM.duplicate, this.settings.duplicate);
  }

  /** Puts the message on its connection, and returns the time at which it arrives. */
  transmit(message: Message, now: VirtualTime): VirtualTime {
    const { latency, jitter, reorder } = this.settings;
    const { bandwidth, snapshotBytes, oneConnection } = this.#setup;
    // A bandwidth of 0 means no limit. With a limit, a large snapshot would delay heartbeats, so it normally gets its own connection.
    const isSeparate = bandwidth > 0 && message.type === 'MsgSnap' && !oneConnection;
    const connection = isSeparate ? this.#snapshotConnection : this.#mainConnection;
    const transmissionTime = bandwidth > 0 ? Math.ceil((bytesOf(message, snapshotBytes) * MICROS_PER_SECOND) / bandwidth) : 0;
    connection.busyUntil = Math.max(now, connection.busyUntil) + transmissionTime;
    const extraDelay = jitter > 0 ? this.#random(STREAM.delay).below(jitter + 1) : 0;
    const arrival = connection.busyUntil + latency + extraDelay;
    connection.lastArrival = reorder ? arrival : Math.max(arrival, connection.lastArrival);
    return connection.lastArrival;
  }

  /** Keeps later messages on the main connection from overtaking one that arrives at this time. */
  keepBehind(arrival: VirtualTime): void {
    this.#mainConnection.lastArrival = Math.max(this.#mainConnection.lastArrival, arrival);
  }

  #happens(purpose: number, perMille: number): boolean {
    return perMille > 0 && this.#random(purpose).below(1_000) < perMille;
  }

  #random(purpose: number): Random {
    this.#streams[purpose] ??= stream(this.#seed, purpose, this.settings.from, this.settings.to);
    return this.#streams[purpose];
  }
}

/** A link can hold all messages (`hold`), or those of certain types (`holds`). */
export function isHeld({ hold, holds }: LinkView, type: MessageType): boolean {
  return hold || holds.includes(type);
}

function bytesOf({ type, entries }: Message, snapshotBytes: number): number {
  const bytes = entries.reduce((sum, { data }) => sum + ENTRY_HEADER_BYTES + (data?.length ?? 0), MESSAGE_HEADER_BYTES);
  return type === 'MsgSnap' ? bytes + snapshotBytes : bytes;
}
