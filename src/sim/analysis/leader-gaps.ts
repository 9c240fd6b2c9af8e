/** Measures for how long no running etcd member was a leader before each election was won. */
import type { Term } from '#raft';
import type { VirtualTime } from '../command.ts';
import type { Frame } from '../frame.ts';
import { leaderOf } from '../role.ts';
import { nodeIn } from './moments/happening.ts';

/** Frames are added in ascending order. The first leader of a run follows no gap, and neither does one that displaces a running leader. */
export class LeaderGaps {
  readonly #byTerm = new Map<Term, VirtualTime>();
  #hasLeader = false;
  #lostAt: VirtualTime | undefined;

  add(frame: Frame): void {
    // Only etcd machines belong to a numbered cluster. Other runs, which can be far larger, are not measured.
    if (!this.#hasLeader && frame.nodes[nodeIn(frame) - 1]?.cluster === undefined) return;
    const leader = leaderOf(frame);
    if (leader === undefined && this.#hasLeader) this.#lostAt = frame.time;
    if (leader !== undefined && !this.#hasLeader && this.#lostAt !== undefined) this.#byTerm.set(leader.term, frame.time - this.#lostAt);
    this.#hasLeader = leader !== undefined;
  }

  before(term: Term): VirtualTime | undefined {
    return this.#byTerm.get(term);
  }
}
