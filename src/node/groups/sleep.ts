/**
 * A member of a region with nothing to do stops its clock: no heartbeats, no election timeout, no events at all. As in CockroachDB the leader says so with
 * its last heartbeat; TiKV, which calls it hibernation, asks its followers first. Any other message and any request wake a member. Its price: nobody
 * notices that the leader of a sleeping region is dead.
 */
import type { NodeId, RawNode } from '#raft';
import type { NodeConfig, NodeInput } from '../protocol.ts';
import type { Letter } from '../region-protocol.ts';

export type SleepConfig = Pick<NodeConfig, 'hibernate' | 'leaseReads' | 'electionTick' | 'heartbeatTick'>;

export class Sleep {
  isAsleep = false;
  private readonly electionTick: number;
  /** Ticks that a follower has counted at most when it wakes: its leader has time to wake too, and to send a heartbeat. */
  private readonly woken: number;
  /** Where a region may sleep. A lease is counted in ticks, so none sleeps with one. */
  private readonly isOn: boolean;
  /** Ticks while awake, and the count at which there was something to do last. */
  private clock = 0;
  private busyAt = 0;
  /** The count at which each other member was heard last. */
  private readonly heardAt = new Map<NodeId, number>();

  constructor({ hibernate, leaseReads, electionTick, heartbeatTick }: SleepConfig) {
    this.woken = electionTick - 2 * heartbeatTick;
    this.isOn = hibernate === true && !leaseReads;
    this.electionTick = electionTick;
  }

  /** The process begins anew: awake. */
  reset(): void {
    this.isAsleep = false;
    this.clock = 0;
    this.busyAt = 0;
    this.heardAt.clear();
  }

  /** The ticks that the core is to count with an input. A follower that wakes counts some of those that it has slept, to be near its timeout, as in TiKV. */
  ticksOf({ type, ticks }: NodeInput, core: RawNode | undefined): number {
    if (!this.isAsleep) return ticks;
    if (core === undefined || core.state === 'StateLeader' || type === 'tick' || type === 'stored') return 0;
    return Math.max(0, Math.min(ticks, this.woken - core.electionElapsed));
  }

  /** Notes what the member is told; true: that has woken it. */
  wakes(input: NodeInput, ticks: number): boolean {
    this.clock += ticks;
    const { type } = input;
    if (type === 'message') this.heardAt.set(input.message.from, this.clock);
    if (type !== 'message' && type !== 'request' && type !== 'admin') return false;
    if (type !== 'message' || input.message.type !== 'MsgHeartbeatResp') this.busyAt = this.clock;
    const wasAsleep = this.isAsleep;
    this.isAsleep = false;
    return wasAsleep;
  }

  /** A leader has had nothing to do for an election timeout, and every member that it has heard in that time has all of its log. */
  mayRest(core: RawNode): boolean {
    if (!this.isOn || core.state !== 'StateLeader' || this.clock - this.busyAt < this.electionTick) return false;
    const { voters, votersOutgoing } = core.config;
    const isLive = (id: NodeId) => id === core.id || this.clock - (this.heardAt.get(id) ?? Number.NEGATIVE_INFINITY) < this.electionTick;
    const isQuiet = core.committed === core.lastIndex && core.leadTransferee === 0 && votersOutgoing.length === 0;
    return isQuiet && 2 * voters.filter(isLive).length > voters.length && this.isComplete(core, isLive);
  }

  isComplete(core: RawNode, isLive: (id: NodeId) => boolean): boolean {
    return core.progress().every(({ id, match }) => id === core.id || !isLive(id) || match === core.lastIndex);
  }

  /** A follower hears that its leader sleeps, and has what the leader has. Else it answers as to any heartbeat, which wakes the leader. */
  mayFollow({ from, term, commit }: Letter, core: RawNode): boolean {
    const isIts = core.state === 'StateFollower' && core.lead === from && core.term === term;
    return this.isOn && isIts && core.committed === commit && core.lastIndex === commit;
  }
}
