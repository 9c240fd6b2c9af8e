/**
 * Proves that no new entry is committed and no election is won, until the next command.
 *
 * It assumes that nobody wins, and finds the nodes that then keep hearing a leader. If no other node can get the votes of a majority,
 * nothing can be the first event to break the assumption. Whatever is in doubt counts in favour of progress.
 */

import type { Message, MessageType, NodeId } from '#raft';
import type { Frame, NodeView } from '../../frame.ts';
import { lastIdOf, termAt } from '../../log-view.ts';
import { tickOf } from '../../loop/machine.ts';
import { type ClusterSetup, ignoresRivals } from '../../setup.ts';
import { Channels, isHealthy, isRunning } from './channels.ts';
import { Reach } from './reach.ts';
import { acceptsLog, answersOldLeaders, idsOf, isMajorityFor, mayFinishElection, predictableVoters } from './voters.ts';

/** A voter that can exchange votes with a majority, and what keeps it from winning. */
export interface Hub {
  readonly node: NodeId;
  /** `follows`: it hears a leader, and never times out. `ignored`: it needs the votes of nodes that do. `log`: too few accept its log. */
  readonly obstacle: 'leads' | 'follows' | 'ignored' | 'log';
  /** The voters that ignore it, or that have a more up-to-date log. */
  readonly voters: readonly NodeId[];
  /** The leaders that it or those voters hear. */
  readonly leaders: readonly NodeId[];
}

export interface Impasse {
  /** The running leaders. None of them can commit. */
  readonly leaders: readonly NodeId[];
  /** Empty if no node reaches a majority. */
  readonly hubs: readonly Hub[];
}

interface Scope {
  readonly frame: Frame;
  readonly setup: ClusterSetup;
  readonly channels: Channels;
  readonly reach: Reach;
  readonly voters: readonly NodeView[];
  readonly leaders: readonly NodeView[];
  readonly flying: readonly Message[];
  /** The nodes to which entries or a snapshot are on their way. */
  readonly receivers: ReadonlySet<NodeId>;
}

/** Each node that is certain to stay with its leader, including that leader itself. */
type Loyalties = ReadonlyMap<NodeView, NodeView>;

/** The narration, the badges of the sides and their tips ask about the same frame. */
const KNOWN = new WeakMap<Frame, { readonly setup: ClusterSetup; readonly impasse: Impasse | undefined }>();

export function impasseOf(frame: Frame, setup: ClusterSetup): Impasse | undefined {
  const known = KNOWN.get(frame);
  if (known?.setup === setup) return known.impasse;
  const impasse = proveImpasse(frame, setup);
  KNOWN.set(frame, { setup, impasse });
  return impasse;
}

function proveImpasse(frame: Frame, setup: ClusterSetup): Impasse | undefined {
  const channels = new Channels(frame, setup);
  const running = frame.nodes.filter(isRunning);
  const leaders = running.filter(({ state }) => state === 'StateLeader');
  const reach = new Reach(frame, setup);
  if (leaders.some((leader) => reach.canGetAcknowledgements(leader))) return undefined;
  const voters = predictableVoters(frame, setup);
  if (voters === undefined) return undefined;
  const flying = frame.flights.filter(({ status }) => status === 'flying').map(({ message }) => message);
  const receivers = new Set(
    flying.filter(({ type, entries }) => type === 'MsgSnap' || (type === 'MsgApp' && entries.length > 0)).map(({ to }) => to),
  );
  const scope = { frame, setup, channels, reach, voters, leaders, flying, receivers };
  const loyalties = loyaltiesOf(scope);
  const hubs: Hub[] = [];
  for (const node of voters.filter((each) => reach.canGetVotes(each))) {
    const hub = hubOf(scope, loyalties, node);
    if (hub === undefined) return undefined;
    hubs.push(hub);
  }
  return voters.some((node) => mayFinishElection(frame, channels, node)) ? undefined : { leaders: idsOf(leaders), hubs };
}

/** Returns undefined if the node may win. */
function hubOf(scope: Scope, loyalties: Loyalties, node: NodeView): Hub | undefined {
  const leader = loyalties.get(node);
  if (leader !== undefined) return { node: node.id, obstacle: leader === node ? 'leads' : 'follows', voters: [], leaders: [leader.id] };
  const voters = scope.reach.votersOf(node).filter((voter) => scope.voters.includes(voter));
  const willing = voters.filter((voter) => mayAcceptLog(scope, voter, node));
  if (!isMajorityFor(node, willing))
    return { node: node.id, obstacle: 'log', voters: idsOf(voters.filter((voter) => !willing.includes(voter))), leaders: [] };
  const ignoring = ignoresRivals(scope.setup) ? willing.filter((voter) => loyalties.has(voter)) : [];
  const free = willing.filter((voter) => !ignoring.includes(voter));
  if (isMajorityFor(node, free)) return undefined;
  const leaders = new Set(ignoring.flatMap((voter) => loyalties.get(voter)?.id ?? []));
  return { node: node.id, obstacle: 'ignored', voters: idsOf(ignoring), leaders: [...leaders] };
}

/** A leader that cannot commit may still lengthen the candidate's log, or overwrite the end of the voter's. */
function mayAcceptLog(scope: Scope, voter: NodeView, candidate: NodeView): boolean {
  const { channels, leaders, receivers } = scope;
  const feeders = (node: NodeView): readonly NodeView[] =>
    leaders.filter((leader) => leader !== node && leader.term >= node.term && channels.mayHear(node, leader));
  const { index, term } = lastIdOf(voter.log);
  const mayLoseEntries = feeders(voter).some(({ log }) => index > log.snapshot.index && termAt(log, index) !== term);
  if (voter === candidate || mayLoseEntries || receivers.has(candidate.id) || receivers.has(voter.id)) return true;
  // A client's write gives a leader a new last entry of its own term.
  const mayPassVoter = (best: NodeView): boolean => acceptsLog(voter, best) || (leaders.includes(best) && best.term >= term);
  return [candidate, ...feeders(candidate)].some(mayPassVoter);
}

/** Starts with every node that hears its leader in time, and removes those that a later term may reach. */
function loyaltiesOf(scope: Scope): Loyalties {
  const loyalties = new Map<NodeView, NodeView>();
  for (const leader of scope.leaders.filter((each) => isHealthy(each) && each.leadTransferee === 0)) {
    for (const node of scope.voters) if (node === leader || hearsInTime(scope, node, leader)) loyalties.set(node, leader);
  }
  for (let size = 0; size !== loyalties.size && loyalties.size > 0;) {
    size = loyalties.size;
    const campaigners = scope.voters.filter((node) => mayRaiseTerm(scope, loyalties, node));
    for (const [node, leader] of loyalties) {
      const mayFall = node === leader && mayStepDown(scope, loyalties, campaigners, leader);
      if (!loyalties.has(leader) || mayFall || mayGetLaterTerm(scope, campaigners, node)) loyalties.delete(node);
    }
  }
  return loyalties;
}

function hearsInTime({ frame, setup, channels, flying }: Scope, node: NodeView, leader: NodeView): boolean {
  if (node.state !== 'StateFollower' || node.lead !== leader.id || node.term !== leader.term) return false;
  // The paper's leader sends a follower that is behind its entries or a snapshot in place of a heartbeat.
  const types: readonly MessageType[] = setup.algorithm === undefined ? ['MsgHeartbeat'] : ['MsgHeartbeat', 'MsgApp', 'MsgSnap'];
  if (!types.every((type) => channels.carries(leader, node, type))) return false;
  const gap = channels.heartbeatGap(leader, node);
  if (gap === undefined) return false;
  const tick = tickOf(setup, node.faults);
  const left = (setup.electionTick - node.electionElapsed - 1) * tick - (frame.time - node.asOf);
  const isDelayed = frame.flights.some(
    ({ status, due, message }) => status === 'flying' && message.to === node.id && due - frame.time > gap,
  );
  return left > gap && !isDelayed && !flying.some(({ type }) => type === 'MsgTimeoutNow');
}

/** With PreVote, a node that times out keeps its term unless a majority may grant it a pre-vote. */
function mayRaiseTerm(scope: Scope, loyalties: Loyalties, node: NodeView): boolean {
  const { setup, channels, voters } = scope;
  if (loyalties.has(node)) return false;
  const mayGrant = (voter: NodeView): boolean =>
    !(ignoresRivals(setup) && loyalties.has(voter)) &&
    channels.mayExchange(node, voter, 'MsgPreVote', 'MsgPreVoteResp') &&
    mayAcceptLog(scope, voter, node);
  return !setup.preVote || isMajorityFor(node, voters.filter(mayGrant));
}

/** True if a candidate or another leader may give the node a later term. */
function mayGetLaterTerm({ setup, channels, leaders, flying }: Scope, campaigners: readonly NodeView[], node: NodeView): boolean {
  const isSticky = ignoresRivals(setup);
  // The vote request of a leadership transfer has a context, and overrides stickiness.
  const isHarmless = ({ type, context }: Message): boolean => type === 'MsgPreVote' || (isSticky && type === 'MsgVote' && !context?.length);
  if (flying.some((message) => message.to === node.id && message.term > node.term && !isHarmless(message))) return true;
  if (!isSticky && campaigners.some((other) => channels.carries(other, node, 'MsgVote'))) return true;
  return leaders.some((other) => other.term > node.term && channels.mayHear(node, other));
}

/** True if a reply of a later term may reach the leader, or if it may fail a quorum check. */
function mayStepDown(scope: Scope, loyalties: Loyalties, campaigners: readonly NodeView[], leader: NodeView): boolean {
  const { frame, setup, channels, voters } = scope;
  const hasLaterTerm = campaigners.length > 0 || frame.nodes.some(({ term }) => term > leader.term);
  const mayReply = (other: NodeView): boolean =>
    (['MsgAppResp', 'MsgHeartbeatResp'] as const).some((type) => channels.carries(other, leader, type));
  const mayDepose = (other: NodeView): boolean => loyalties.get(other) !== leader && channels.mayHear(other, leader) && mayReply(other);
  if (hasLaterTerm && answersOldLeaders(setup) && frame.nodes.some(mayDepose)) return true;
  const confirms = (other: NodeView): boolean =>
    other === leader ||
    (loyalties.get(other) === leader &&
      isHealthy(other) &&
      channels.carries(other, leader, 'MsgHeartbeatResp') &&
      channels.isLossless(other, leader) &&
      channels.isTimely(leader, other) &&
      leader.progress.some(({ id, recentActive }) => id === other.id && (recentActive || leader.electionElapsed < setup.heartbeatTick)));
  return setup.checkQuorum && !isMajorityFor(leader, voters.filter(confirms));
}
