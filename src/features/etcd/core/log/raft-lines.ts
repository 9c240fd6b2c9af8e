/** The lines of Raft's library that log analysis reads, with member IDs in place of the simulation's node numbers. */
import type { AnyFact } from '#node';
import type { EntryId, NodeId } from '#raft';

const entry = ({ term, index }: EntryId): string => `logterm: ${term}, index: ${index}`;
const ROLES = {
  BecameFollower: 'follower',
  BecamePreCandidate: 'pre-candidate',
  BecameCandidate: 'candidate',
  BecameLeader: 'leader',
} as const;
const ANSWERS = { VoteCast: ['cast', 'for'], VoteRejected: ['rejected', 'from'], VoteIgnored: ['ignored', 'from'] } as const;

/** `idOf` returns a hexadecimal member ID. Returns undefined for a fact that has no such line. */
export function raftLine(fact: AnyFact, own: string, idOf: (node: NodeId) => string): string | undefined {
  const decimal = (nodes: readonly NodeId[]) => `(${nodes.map((node) => BigInt(`0x${idOf(node)}`)).join(' ')})`;
  switch (fact.type) {
    case 'NewRaft': {
      const { peers, term, commit, applied, last } = fact;
      const log = `commit: ${commit}, applied: ${applied}, lastindex: ${last.index}, lastterm: ${last.term}`;
      return `newRaft ${own} [peers: [${applied === 0 ? '' : peers.map(idOf).join()}], term: ${term}, ${log}]`;
    }
    case 'SwitchedConfig': {
      const { voters, votersOutgoing, learners } = fact.config;
      const joint = votersOutgoing.length === 0 ? '' : `&&${decimal(votersOutgoing)}`;
      return `${own} switched to configuration voters=${decimal(voters)}${joint}${learners.length === 0 ? '' : ` learners=${decimal(learners)}`}`;
    }
    case 'BecameFollower':
    case 'BecamePreCandidate':
    case 'BecameCandidate':
    case 'BecameLeader':
      return `${own} became ${ROLES[fact.type]} at term ${fact.term}`;
    case 'ElectionStarted':
      return `${own} is starting a new election at term ${fact.term}`;
    case 'VoteRequested':
      return `${own} [${entry(fact.last)}] sent ${fact.voteType} request to ${idOf(fact.to)} at term ${fact.term}`;
    case 'VoteReceived':
    case 'VoteRejectionReceived':
      return `${own} received ${fact.voteType} ${fact.type === 'VoteReceived' ? '' : 'rejection '}from ${idOf(fact.from)} at term ${fact.term}`;
    case 'VoteCast':
    case 'VoteRejected':
    case 'VoteIgnored': {
      const [verb, preposition] = ANSWERS[fact.type];
      const request = `${fact.voteType} ${preposition} ${idOf(fact.candidate)} [${entry(fact.candidateLast)}]`;
      const lease = fact.type === 'VoteIgnored' ? `: lease is not expired (remaining ticks: ${fact.remaining})` : '';
      return `${own} [${entry(fact.last)}, vote: ${idOf(fact.vote)}] ${verb} ${request} at term ${fact.term}${lease}`;
    }
    case 'HigherTermReceived':
      return `${own} [term: ${fact.term}] received a ${fact.messageType} message with higher term from ${idOf(fact.from)} [term: ${fact.messageTerm}]`;
    case 'QuorumLost':
      return `${own} stepped down to follower since quorum is not active`;
    case 'TransferStarted':
      return `${own} [term ${fact.term}] starts to transfer leadership to ${idOf(fact.transferee)}`;
    case 'TimeoutNowReceived':
      return `${own} [term ${fact.term}] received MsgTimeoutNow from ${idOf(fact.from)} and starts an election to get leadership.`;
    case 'SnapshotRestored':
      return `${own} [commit: ${fact.commit}] restored snapshot [index: ${fact.snapshot.index}, term: ${fact.snapshot.term}]`;
    default:
      return undefined;
  }
}
