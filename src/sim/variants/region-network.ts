/** The message bus of one region. Regions are Raft groups on the same machines, so their messages share the same connections. */
import type { Message, Term } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { Cost } from '../cost.ts';
import type { LinkView } from '../frame.ts';
import type { EventQueue } from '../loop/event-queue.ts';
import type { Link } from '../network/link.ts';
import type { GlobalFaults, LinkCommand } from '../network/link-commands.ts';
import type { LinkStep, Links } from '../network/links.ts';
import type { Departure } from '../network/network.ts';
import type { ClusterSetup } from '../setup.ts';
import { EtcdNetwork } from './etcd-network.ts';

/** A packet with the messages of several regions. They arrive together, or are lost together. */
export interface Bundle {
  readonly id: number;
  readonly lost: boolean;
  readonly due: VirtualTime;
  /** If set, the bundle collects messages until this time, and then travels on its own connection. Otherwise it leaves at once. */
  readonly leaves?: VirtualTime;
  /** If set, the bundle carries a single term, which replaces the term of each of its messages. */
  readonly term?: Term;
}

/** The connections between the machines, which the buses of all regions share. */
export interface Pipes {
  readonly cost: Cost;
  readonly linkWork: LinkCache;
  /** Returns the bundle that the message joins, or undefined if it travels alone. A new bundle takes the `fate` of its first message. */
  bundle(link: LinkView, message: Message, now: VirtualTime, fate: Pick<Bundle, 'lost' | 'due'>): Bundle | undefined;
}

/** Every region gets the same link commands. The first region computes the result, and the others find it here. */
export interface LinkCache {
  initial?: Links;
  latest?: Links | undefined;
  lastChange?: CachedChange;
}

interface CachedChange {
  readonly command: LinkCommand;
  readonly machines: number;
  readonly links: Links;
  readonly globalFaults: GlobalFaults;
  readonly steps: readonly LinkStep[];
}

/**
 * Owns one region's flights, and puts them into the shared bundles. It extends `EtcdNetwork` only because `Simulation` accepts shared
 * connections with every kind of cluster.
 *
 * Invariants:
 * - A bundled message draws the same random numbers as it would alone, although its bundle decides its fate.
 * - Successive regions with the same table of links also share the next table, so the run pays for the change once.
 */
export class RegionNetwork extends EtcdNetwork {
  readonly #pipes: Pipes;
  readonly #cache: LinkCache;

  constructor(setup: ClusterSetup, seed: number, queue: EventQueue, pipes: Pipes) {
    super(setup, seed, queue, pipes.cost);
    this.#pipes = pipes;
    this.#cache = pipes.linkWork ?? {};
    this.#cache.initial ??= this.links;
    this.links = this.#cache.initial;
  }

  /** Gives a region that a split has created the links of its parent. It does not inherit `globalFaults`. */
  takeLinks(views: readonly LinkView[]): void {
    if (views.length === 0) return;
    const { latest } = this.#cache;
    this.links = latest?.changed === views ? latest : this.links.with(views);
  }

  protected override depart(link: Link, message: Message, now: VirtualTime): Departure {
    const alone = super.depart(link, message, now);
    if (alone.fate !== 'flying' && alone.fate !== 'chance') return alone;
    const bundle = this.#pipes.bundle(link.settings, message, now, { lost: alone.fate === 'chance', due: alone.due });
    if (bundle === undefined) return alone;
    if (bundle.leaves === undefined) link.keepBehind(bundle.due);
    return {
      fate: bundle.lost ? 'chance' : 'flying',
      message: bundle.term === undefined ? message : { ...message, term: bundle.term },
      sentAt: bundle.leaves ?? now,
      due: bundle.due,
      bundle: bundle.id,
    };
  }

  protected override stepsOf(command: LinkCommand, machines: number): readonly LinkStep[] {
    const cache = this.#cache;
    if (cache.lastChange !== undefined && this.#canReuse(cache.lastChange, command, machines)) return cache.lastChange.steps;
    const steps = super.stepsOf(command, machines);
    cache.lastChange = { command, machines, links: this.links, globalFaults: this.globalFaults, steps };
    cache.latest = steps.at(-1)?.links ?? cache.latest;
    return steps;
  }

  #canReuse(cached: CachedChange, command: LinkCommand, machines: number): boolean {
    if (cached.command !== command || cached.machines !== machines || cached.links !== this.links) return false;
    // Only the links of a new machine depend on the global faults.
    if (command.type !== 'add-machine') return true;
    return cached.globalFaults.holdsAll === this.globalFaults.holdsAll && cached.globalFaults.filter === this.globalFaults.filter;
  }
}
