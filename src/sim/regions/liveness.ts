/**
 * Nodes that support each other, for all their regions at once (CockroachDB's store liveness): each asks each other one in even rounds, and who gets the
 * request supports the sender for three rounds. A node that starts again has a new epoch, and what was granted to the old one has ended. Support wakes
 * regions and nothing more: no leader reads by it, so unlike CockroachDB's it need not be on disk.
 */
import type { NodeId } from '#raft';
import { pairKey } from '../pair-key.ts';

/** Rounds that support lasts. */
const SUPPORT_ROUNDS = 3;

/** What can be seen of it in a frame. */
export interface SupportView {
  /** Who sent each message of the last round, requests and answers. */
  readonly sent: readonly NodeId[];
  /** Nodes that run and support another one no more, with that one; ascending. */
  readonly ended: readonly (readonly [by: NodeId, of: NodeId])[];
}

interface Support {
  readonly epoch: number;
  /** The last round in which the request arrived, */
  granted: number;
  /** and the answer. */
  known: number;
}

/** A node that takes part in a round; `epoch` is another one after each start. */
interface LiveNode {
  readonly id: NodeId;
  readonly epoch: number;
}

export class Liveness {
  private round = 0;
  /** By who supports whom. */
  private readonly supports = new Map<number, Support>();

  /** `living`: who runs, ascending; `all`: how many nodes there are; `arrives`: what the link does to a message now. O(n²). */
  runRound(living: readonly LiveNode[], all: number, arrives: (from: NodeId, to: NodeId) => boolean): SupportView {
    this.round += 1;
    const sent: NodeId[] = [];
    for (const { id: of, epoch } of living) {
      for (let by = 1; by <= all; by += 1) {
        if (by === of) continue;
        sent.push(of);
        if (!living.some(({ id }) => id === by) || !arrives(of, by)) continue;
        sent.push(by);
        this.grant(pairKey(by, of), epoch, arrives(by, of));
      }
    }
    const others = (by: NodeId) => Array.from({ length: all }, (_, at) => at + 1).filter((of) => of !== by && !this.isGranted(by, of));
    return { sent, ended: living.flatMap(({ id }) => others(id).map((of) => [id, of] as const)) };
  }

  private grant(key: number, epoch: number, isKnown: boolean): void {
    const before = this.supports.get(key);
    if (before !== undefined && before.epoch !== epoch) {
      this.supports.delete(key);
      return;
    }
    const { round } = this;
    this.supports.set(key, { epoch, granted: round, known: isKnown ? round : (before?.known ?? -SUPPORT_ROUNDS) });
  }

  /** `by` supports `of`. */
  isGranted(by: NodeId, of: NodeId): boolean {
    return this.round - (this.supports.get(pairKey(by, of))?.granted ?? -SUPPORT_ROUNDS) < SUPPORT_ROUNDS;
  }

  /** `of` knows that `by` supports it. */
  isKnown(by: NodeId, of: NodeId): boolean {
    return this.round - (this.supports.get(pairKey(by, of))?.known ?? -SUPPORT_ROUNDS) < SUPPORT_ROUNDS;
  }
}
