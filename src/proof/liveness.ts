/**
 * The liveness phase of a chaos run. It heals a set of nodes that form a quorum, called the core, and leaves all other faults in place. The
 * cluster must then elect a leader, commit a write, and bring the core's logs up to date.
 *
 * Healing every fault would hide some ways to get stuck, such as a node that can send but not receive, and starts elections for ever.
 */
import { NONE, type NodeId, type Random } from '#raft';
import type { Frame, VirtualTime } from '#sim';
import { hasMajority, LIMITS, lastIdOf, lastIndexOf, leaderOf, nodeOf, TICK_PER_MILLE } from '#sim';
import type { DrivenRun } from './driven-run.ts';
import { isFiltered } from './extra-faults.ts';

export type Liveness =
  | { readonly outcome: 'alive'; readonly core: readonly NodeId[] }
  /** The nodes with intact disks are not a quorum of some node's configuration, so no healing could be relied on to help. */
  | { readonly outcome: 'unrecoverable' }
  /** The cluster is stuck because of a known limitation, which etcd has too. */
  | { readonly outcome: 'known-limit' }
  | { readonly outcome: 'stuck'; readonly core: readonly NodeId[]; readonly missing: 'leader' | 'commit' | 'convergence' };

/**
 * The deadlines, in multiples of the longest possible election timeout. Without PreVote, every hopeless candidate resets the other nodes'
 * timers, so the node that can win needs luck to time out first.
 */
const LEADER_WITHIN = 10;
const LEADER_WITHOUT_PRE_VOTE_WITHIN = 40;
const COMMIT_WITHIN = 20;
const CONVERGENCE_WITHIN = 60;

/** The upper limits for the links and disks of healed nodes, in microseconds. */
const QUICK = { latency: 8_000, jitter: 6_000, flush: 1_500 };

const ALIVE = 'alive';

export function checkLiveness(run: DrivenRun, random: Random): Liveness {
  const core = chooseCore(run.head, random);
  if (core === undefined) return { outcome: 'unrecoverable' };
  heal(run, core);
  const { electionTick, electionSpread = electionTick, tick } = run.cluster;
  const timeout = (electionTick + electionSpread) * tick;
  const within = (timeouts: number, holds: () => boolean) => until(run, timeouts * timeout, core, holds);
  const stuck = (missing: 'leader' | 'commit' | 'convergence'): Liveness =>
    isDeadlocked(run.head, core) || isLedByRemovedNode(run) || isLedThroughFilter(run.head, core)
      ? { outcome: 'known-limit' }
      : { outcome: 'stuck', core, missing };
  const leaderDeadline = run.cluster.preVote ? LEADER_WITHIN : LEADER_WITHOUT_PRE_VOTE_WITHIN;
  if (!within(leaderDeadline, () => leaderOf(run.head) !== undefined)) return stuck('leader');
  const catchingUp = Math.ceil((backlogOf(run.head, core) * roundTrip(run)) / timeout);
  if (!within(COMMIT_WITHIN + catchingUp, writer(run))) return stuck('commit');
  if (!within(CONVERGENCE_WITHIN + catchingUp, () => hasConverged(run.head, core))) return stuck('convergence');
  return { outcome: 'alive', core };
}

/**
 * Returns the distance from the lowest commit index in the core to the end of the longest log. With small messages and windows, each of
 * those entries needs its own round trip.
 */
function backlogOf({ nodes }: Frame, core: readonly NodeId[]): number {
  const commits = nodes.filter(({ id }) => core.includes(id)).map(({ commit }) => commit);
  return Math.max(...nodes.map(({ log }) => lastIndexOf(log))) - Math.min(...commits);
}

/** Returns the longest time that a request between healed nodes takes, including the fsync and the reply. */
function roundTrip({ cluster }: DrivenRun): VirtualTime {
  return 2 * (QUICK.latency + QUICK.jitter) + QUICK.flush + cluster.flushJitter;
}

/**
 * Returns a function that requests a write, and tells whether any node has applied it. The request is repeated for each new leader, and
 * whenever it has ended without effect, because the deadline applies to the cluster and not to one request.
 */
function writer(run: DrivenRun): () => boolean {
  let askedLeader = '';
  return () => {
    const { nodes, calls } = run.head;
    if (nodes.some(({ pairs }) => pairs.has(ALIVE))) return true;
    const leader = leaderOf(run.head);
    if (leader === undefined || leader.leadTransferee !== NONE) return false;
    const last = calls.findLast(({ op }) => op.key === ALIVE);
    const isOver = last !== undefined && last.status !== 'pending';
    if (askedLeader === `${leader.id} ${leader.term}` && !isOver) return false;
    askedLeader = `${leader.id} ${leader.term}`;
    run.act({ type: 'request', node: leader.id, op: { type: 'put', key: ALIVE, value: '1' } });
    return false;
  };
}

/**
 * Detects a known limitation (etcd #11038): a removed leader that does not step down rejects proposals, while its heartbeats prevent an
 * election.
 */
function isLedByRemovedNode(run: DrivenRun): boolean {
  const leader = leaderOf(run.head);
  return leader !== undefined && !run.cluster.stepDownOnRemoval && !leader.conf.voters.includes(leader.id);
}

/**
 * Detects a known limitation: a leader outside the core stays in office as long as its heartbeats are answered, even though a filter on its
 * links drops a message type that it needs. The preset `answers-lost` shows this.
 */
function isLedThroughFilter(frame: Frame, core: readonly NodeId[]): boolean {
  const leader = leaderOf(frame)?.id ?? NONE;
  if (leader === NONE || core.includes(leader)) return false;
  return frame.links.some((link) => {
    const isBetween = (link.from === leader && core.includes(link.to)) || (link.to === leader && core.includes(link.from));
    return isBetween && isFiltered(link);
  });
}

/**
 * Detects a known limitation of applying membership changes late (etcd #12359): a former voter, which may no longer campaign, has entries
 * that no other node has, and every possible candidate still needs its vote.
 */
export function isDeadlocked({ nodes }: Frame, core: readonly NodeId[]): boolean {
  const members = nodes.filter(({ id, health }) => core.includes(id) && health === 'up');
  const candidates = members.filter(({ promotable }) => promotable);
  return candidates.every((candidate) => {
    const last = lastIdOf(candidate.log);
    const grants = members.filter(({ log }) => {
      const own = lastIdOf(log);
      return last.term > own.term || (last.term === own.term && last.index >= own.index);
    });
    const ids = grants.map(({ id }) => id);
    return !hasMajority(candidate.conf, (id) => ids.includes(id));
  });
}

/**
 * Returns a random subset of the nodes that can be healed, which is a quorum of each such node's configuration, or undefined if there is
 * none.
 */
function chooseCore(frame: Frame, random: Random): readonly NodeId[] | undefined {
  const healable = frame.nodes.filter(({ faults, incarnation, failure }) => {
    return incarnation > 0 && !faults.lost && !faults.damaged && failure?.code !== 'assumption-broken';
  });
  let core = healable.map(({ id }) => id);
  const isEnough = (ids: readonly NodeId[]) => healable.every(({ conf }) => hasMajority(conf, (id) => ids.includes(id)));
  if (core.length === 0 || !isEnough(core)) return undefined;
  // A leader that still has its quorum is never replaced, so the leader is not left out.
  const leader = leaderOf(frame)?.id;
  for (const id of core.filter((other) => other !== leader)) {
    const without = core.filter((other) => other !== id);
    if (without.length > 0 && random.below(2) === 0 && isEnough(without)) core = without;
  }
  return core;
}

function heal(run: DrivenRun, core: readonly NodeId[]): void {
  const { latency, jitter, preVote, checkQuorum, flushLatency } = run.cluster;
  run.act({ type: 'hold-all', on: false });
  for (const { from, to } of run.head.links.filter((link) => isFiltered(link) && core.includes(link.from) && core.includes(link.to)))
    run.act({ type: 'filter', from, to, both: false, drop: [], hold: [] });
  for (const node of core) {
    for (const to of run.head.nodes.map(({ id }) => id)) {
      if (to <= node && core.includes(to)) continue;
      if (core.includes(to)) {
        run.act({ type: 'heal', from: node, to, both: true });
        const quick = { latency: Math.min(latency, QUICK.latency), jitter: Math.min(jitter, QUICK.jitter) };
        run.act({ type: 'link', from: node, to, both: true, ...quick, loss: 0, duplicate: 0, reorder: false, hold: false });
      } else if (!(preVote && checkQuorum)) {
        // Without PreVote and CheckQuorum, a node outside the core can disrupt it for ever. That is a known limitation of Raft.
        run.act({ type: 'cut', from: node, to, both: true });
      }
    }
    run.act({ type: 'disk-capacity', node, bytes: LIMITS.diskBytes });
    run.act({ type: 'flush-latency', node, micros: Math.min(flushLatency, QUICK.flush) });
    run.act({ type: 'mute-feedback', node, on: false });
    const hasWrongClock = nodeOf(run.head.nodes, node)?.faults.tickPerMille !== TICK_PER_MILLE.asSetUp;
    if (hasWrongClock) run.act({ type: 'tick-period', node, perMille: TICK_PER_MILLE.asSetUp });
    const view = nodeOf(run.head.nodes, node);
    if (view?.paused === true) run.act({ type: 'resume', node });
    // An fsync in progress may be a very slow one. A crash that keeps all writes ends it.
    if ((view?.flushDue ?? 0) > 0) run.act({ type: 'crash', node, survive: { keep: 1_000_000, tornBytes: 0 } });
    if (nodeOf(run.head.nodes, node)?.health !== 'up') run.act({ type: 'restart', node });
  }
  for (const { id, progress } of run.head.nodes) {
    // A transport that was muted has not reported the outcome of its snapshots, so the leader would wait for ever.
    for (const peer of progress)
      if (peer.state === 'StateSnapshot') run.act({ type: 'report-snapshot', node: id, peer: peer.id, ok: false });
  }
  for (const { id, status, message } of run.head.flights) {
    if (status === 'held' && core.includes(message.from) && core.includes(message.to)) run.act({ type: 'release', message: id });
  }
}

/** Runs for at most `micros`, until `holds` returns true. It stops early if no event is due, because nothing can change then. */
function until(run: DrivenRun, micros: VirtualTime, core: readonly NodeId[], holds: () => boolean): boolean {
  const end = run.head.time + micros;
  while (!holds()) {
    if (run.head.time > end || !run.step()) return holds();
    // An fsync that was set to fail before the healing has now stopped a node of the core.
    const stopped = run.head.nodes.find(
      ({ id, health, failure }) => core.includes(id) && health === 'stopped' && failure?.code === 'flush-failed',
    );
    if (stopped !== undefined) run.act({ type: 'restart', node: stopped.id });
  }
  return true;
}

/**
 * Returns true if every member in the core has committed and applied the leader's whole log. A leader outside the core may never reach some
 * of them, so it passes too.
 */
function hasConverged(frame: Frame, core: readonly NodeId[]): boolean {
  const leader = leaderOf(frame);
  if (leader === undefined) return false;
  if (!core.includes(leader.id)) return true;
  const end = lastIndexOf(leader.log);
  const members = [...leader.conf.voters, ...leader.conf.learners];
  const counted = frame.nodes.filter(({ id }) => core.includes(id) && members.includes(id));
  return counted.every((node) => node.applied === end && node.commit === end && lastIndexOf(node.log) === end);
}
