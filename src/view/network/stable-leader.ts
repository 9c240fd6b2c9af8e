/** Whether a leader is certain to stay leader as long as no further command is given. */
import type { ClusterSetup, Flight, Frame, NodeView } from '#sim';
import { Channels, hasMajority, isHealthy, nodeOf, tickOf } from '#sim';
import { isVoter } from './reach.ts';

/** `neighbours`: the running nodes that are connected to the leader, directly or through others, including itself. */
export function keepsLeadership(frame: Frame, setup: ClusterSetup, leader: NodeView, neighbours: readonly NodeView[]): boolean {
  if (!isHealthy(leader) || leader.leadTransferee !== 0) return false;
  const channels = new Channels(frame, setup);
  const staysFollower = (node: NodeView): boolean => {
    if (node.term > leader.term) return false;
    if (node === leader || !isVoter(node.conf, node.id)) return true;
    // A removed node that does not know of its removal gets no heartbeats.
    if (!isVoter(leader.conf, node.id) && !leader.conf.learners.includes(node.id)) return false;
    if (node.state === 'StateCandidate' || node.state === 'StatePreCandidate') return false;
    const tick = tickOf(setup, node.faults);
    const gap = channels.heartbeatGap(leader, node);
    const left = (node.electionTimeout - node.electionElapsed - 1) * tick - ((node.clockStoppedAt ?? frame.time) - node.asOf);
    return gap !== undefined && (node.state === 'StateLeader' || left > gap);
  };
  const ids = new Set(neighbours.map(({ id }) => id));
  const threatens = ({ message, status, due }: Flight): boolean => {
    if (status !== 'flying' || !ids.has(message.to)) return false;
    const isTransfer = message.type === 'MsgTimeoutNow' || message.type === 'MsgTransferLeader';
    // Links keep their order, so a delayed message also delays the heartbeats behind it.
    const isLate = due - frame.time > (setup.electionTick * setup.tick) / 2 && (message.from === leader.id || message.to === leader.id);
    return message.term > leader.term || isTransfer || isLate;
  };
  if (!neighbours.every(staysFollower) || frame.flights.some(threatens)) return false;
  return !setup.checkQuorum || passesQuorumChecks(frame, setup, leader, channels);
}

function passesQuorumChecks(frame: Frame, setup: ClusterSetup, leader: NodeView, channels: Channels): boolean {
  const tick = tickOf(setup, leader.faults);
  const untilCheck = (setup.electionTick - leader.electionElapsed - 1) * tick - ((leader.clockStoppedAt ?? frame.time) - leader.asOf);
  return hasMajority(leader.conf, (id) => {
    const node = nodeOf(frame.nodes, id);
    if (node === leader) return true;
    if (node === undefined || !isHealthy(node) || !channels.mayExchange(leader, node, 'MsgHeartbeat', 'MsgHeartbeatResp')) return false;
    const reply = setup.heartbeatTick * tick + channels.delay(leader, node) + channels.delay(node, leader);
    const isCounted = leader.progress.some((peer) => peer.id === id && peer.recentActive) || reply < untilCheck;
    return isCounted && reply < setup.electionTick * tick && channels.isLossless(leader, node) && channels.isLossless(node, leader);
  });
}
