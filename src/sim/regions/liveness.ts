/**
 * Liveness between nodes, which serves all their regions at once, as CockroachDB's store liveness does. In regular rounds, each node sends
 * a request to every other node, which then supports the sender for three rounds. A restarted node has a new epoch, and loses the support
 * of its old one.
 *
 * Support is used only to wake regions. No leader relies on it for reads, so unlike in CockroachDB it need not be stored on disk.
 */
import type { NodeId } from '#raft';
import { pairKey } from '../pair-key.ts';

/** The number of rounds for which support lasts. */
const SUPPORT_ROUNDS = 3;

/** The state of support that a frame shows. */
export interface SupportView {
  /** The sender of each request and each reply in the last round. */
  readonly sent: readonly NodeId[];
  /** The pairs in which the running node `by` does not support the node `of`, in ascending order. */
  readonly ended: readonly (readonly [by: NodeId, of: NodeId])[];
}

interface Support {
  readonly epoch: number;
  /** The last round in which the request reached the supporter. */
  granted: number;
  /** The last round in which the reply reached the supported node. */
  known: number;
}

/** A node that takes part in a round. Its `epoch` changes with each start. */
interface LiveNode {
  readonly id: NodeId;
  readonly epoch: number;
}

export class Liveness {
  private round = 0;
  /** The support between each pair of nodes, with the supporter first in the key. */
  private readonly supports = new Map<number, Support>();

  /**
   * Runs one round, in O(n²). `living` lists the running nodes in ascending order, and `all` is the total number of nodes. `arrives` tells
   * whether a link delivers a message now.
   */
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

  /** Returns true if `by` supports `of`. */
  isGranted(by: NodeId, of: NodeId): boolean {
    return this.round - (this.supports.get(pairKey(by, of))?.granted ?? -SUPPORT_ROUNDS) < SUPPORT_ROUNDS;
  }

  /** Returns true if `of` knows that `by` supports it. */
  isKnown(by: NodeId, of: NodeId): boolean {
    return this.round - (this.supports.get(pairKey(by, of))?.known ?? -SUPPORT_ROUNDS) < SUPPORT_ROUNDS;
  }
}
