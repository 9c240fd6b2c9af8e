/** The outcomes in which no node has won the latest election. */
import type { NodeId } from '#raft';
import {
  acceptsLog,
  type ClusterSetup,
  decides,
  type Frame,
  halvesOf,
  isMajorityFor,
  isRunning,
  isSplitVote,
  lastIndexOf,
  type NodeView,
  nodeOf,
  Reach,
} from '#sim';
import { messageKind } from '../../frame/looks.ts';
import { isSameConf } from '../../network/components.ts';
import { configurationOf, isVoter } from '../../network/reach.ts';
import type { SettledState } from './outcome.ts';
import { majorityRepair } from './repair.ts';

export function leaderlessOutcome(frame: Frame, setup: ClusterSetup): SettledState {
  const conf = configurationOf(frame);
  const runs = (id: NodeId): boolean => isRunning(nodeOf(frame.nodes, id));
  const mayWin = (node: NodeView): boolean => isVoter(node.conf, node.id) && new Reach(frame, setup).canGetVotes(node);
  // The counts below assume one configuration.
  const hasOneConf = frame.nodes.filter(isRunning).every((node) => isSameConf(node.conf, conf) || node.conf.voters.length === 0);
  if (frame.nodes.some(mayWin) || !hasOneConf) return { type: 'no-leader', nodes: [] };
  if (conf.voters.length === 0) return { type: 'not-started', nodes: [] };
  const running = halvesOf(conf, runs);
  const nodes = frame.nodes.map(({ id }) => id).filter((id) => isVoter(conf, id) && !runs(id));
  return { type: decides(running) ? 'majority-cut' : 'majority-down', running, nodes, remedy: majorityRepair(frame, setup, conf) };
}

/** Explains the election of the highest term, if it has failed although a candidate reaches a majority. */
export function failedElection(frame: Frame, setup: ClusterSetup): SettledState | undefined {
  const running = frame.nodes.filter(isRunning);
  const term = Math.max(...running.map((node) => node.term));
  const current = frame.nodes.filter((node) => node.term === term);
  if (current.some(({ lead, state }) => lead !== 0 || state === 'StateLeader')) return undefined;
  const candidates = current.filter(({ id, vote }) => vote === id);
  const connected = candidates.filter((node) => new Reach(frame, setup).canGetVotes(node));
  const votersOf = ({ id }: NodeView): readonly NodeView[] => current.filter(({ vote }) => vote === id);
  const [first] = connected;
  if (first === undefined || candidates.some((node) => isMajorityFor(node, votersOf(node)))) return undefined;
  if (candidates.length === 1) return outdatedCandidate(frame, setup, first);
  // A node in a later term no longer shows whom it voted for.
  const undecided = frame.nodes.filter((node) => node.term > term || ((node.term < term || node.vote === 0) && isRunning(node)));
  const mayStillWin = (node: NodeView): boolean =>
    isMajorityFor(node, [...votersOf(node), ...undecided.filter((voter) => voter.term > term || acceptsLog(voter, node))]);
  const [half, outgoing] = halvesOf(first.conf, () => true);
  if (candidates.some(mayStillWin) || half === undefined || outgoing !== undefined) return undefined;
  const votes = candidates.map((node) => votersOf(node).length);
  return { type: 'split-vote', isSplit: isSplitVote(frame, term), term, votes, needed: half.needed, nodes: candidates.map(({ id }) => id) };
}

function outdatedCandidate(frame: Frame, setup: ClusterSetup, candidate: NodeView): SettledState | undefined {
  const reached = new Reach(frame, setup).votersOf(candidate).filter(({ id }) => isVoter(candidate.conf, id));
  const willing = frame.nodes.filter((voter) =>
    reached.includes(voter) ? acceptsLog(voter, candidate) : voter.term >= candidate.term && voter.vote === candidate.id,
  );
  if (isMajorityFor(candidate, willing)) return undefined;
  const ahead = reached.filter((voter) => !willing.includes(voter));
  const entries = [candidate, ...ahead].filter(({ log }) => log.length > 0).map(({ id, log }) => ({ node: id, index: lastIndexOf(log) }));
  // The voters out of reach matter only if their votes would have made a majority.
  const absent = frame.nodes.filter((voter) => isVoter(candidate.conf, voter.id) && !reached.includes(voter) && !willing.includes(voter));
  const helpful = absent.filter((voter) => acceptsLog(voter, candidate));
  const unreached = isMajorityFor(candidate, [...willing, ...helpful]) ? helpful.map(({ id }) => id) : [];
  return { type: 'log-cannot-win', candidate, ahead: ahead.map(({ id }) => id), unreached, nodes: [candidate.id], entries };
}

/** Finds the only candidate of the latest term, if no request or vote is left that could help it. Only for a run in Manual. */
export function candidateShortOfVotes({ nodes, flights }: Frame): SettledState | undefined {
  const term = Math.max(...nodes.map((node) => node.term));
  const [candidate, rival] = nodes.filter((node) => isRunning(node) && node.term === term && node.state === 'StateCandidate');
  const isWaiting = flights.some(
    ({ status, message }) => status !== 'lost' && message.term === term && messageKind(message.type) === 'vote',
  );
  if (candidate === undefined || rival !== undefined || isWaiting || nodes.some(({ flushDue }) => flushDue > 0)) return undefined;
  const votes = halvesOf(candidate.conf, (id) => candidate.votes.some((vote) => vote.id === id && vote.granted));
  return { type: 'too-few-votes', candidate, votes, nodes: [candidate.id] };
}
