/** English: what a mark of the picture means, in one sentence, for whoever points at it. */
import type { Index, NodeId, Term } from '#raft';
import type { Role } from '../../frame/looks.ts';
import type { EntryState } from '../../log/rows.ts';

export const TIPS_EN = {
  status: {
    held: 'It is held until it is released.',
    waiting: 'It is queued until the node resumes.',
    lost: 'It is lost and will not arrive.',
  },
  role: {
    follower: 'It stores the leader’s entries and votes in elections.',
    candidate: 'It has started an election and is requesting votes.',
    'pre-candidate': 'It checks whether it could win before it increments its term.',
    leader: 'It handles client requests and replicates its log.',
    learner: 'It receives the log but does not vote.',
    off: 'It has not been started yet.',
    down: 'Only its persisted state remains; it can restart from that.',
    stopped: 'It stopped itself because it cannot safely continue.',
  } satisfies Record<Role, string>,
  stale: (term: Term, newer: Term) => `Stale leader of term ${term}: it has not seen term ${newer} yet and cannot commit new entries.`,
  paused: 'It is paused: messages to it are queued.',
  term: 'Each election starts a new term; a term has at most one leader.',
  timer: {
    title: 'Election timeout',
    left: (left: number, whole: number, node: NodeId) => `${left} of ${whole} ms left. On timeout, node ${node} starts an election.`,
    none: 'It is not a voter, so it never starts an election.',
    heartbeat: 'Heartbeat timer',
    heartbeatLeft: (millis: number) => `The leader sends the next heartbeat in ${millis} ms.`,
    quorum: 'Quorum check',
    quorumMeans: 'When it expires, the leader steps down unless a majority has replied.',
  },
  majority: {
    title: 'Majority',
    votes: 'One dot for each vote that is needed to win. A dot fills when this node has counted a vote, its own included.',
    copies: 'One dot for each copy that is needed to commit the entry. A dot fills when the leader learns that a voter has stored it.',
  },
  log: {
    title: 'Log',
    none: 'It has no entries yet.',
    to: (last: Index, commit: Index) => `Last index ${last}, commit index ${commit}.`,
    strip: 'The last entries, coloured by term; dotted in memory, pale on disk, full once this node knows that they are committed.',
  },
  votedFor: (vote: NodeId, term: Term) => `It voted for node ${vote} in term ${term}.`,
  flag: {
    stable: 'S: on disk',
    commit: 'C: committed',
    applied: 'A: applied',
    stableMeans: (node: NodeId, index: Index) => `Node ${node} has persisted all entries up to ${index}.`,
    commitMeans: (node: NodeId, index: Index) => `Node ${node} knows that all entries up to ${index} are committed.`,
    appliedMeans: (node: NodeId, index: Index) => `Node ${node} has applied all entries up to ${index} to its state machine.`,
  },
  entry: {
    unstable: 'The entry is in the node’s memory only; a crash now may lose it.',
    stable: 'The entry is persisted on this node and survives a crash.',
    committed: 'The entry is committed: every future leader will have it.',
    applied: 'The command has been applied to the state machine.',
  } satisfies Record<EntryState, string>,
  group: (name: string, nodes: readonly NodeId[]) => `Side ${name}: ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')}`,
  groupCan: (what: string) => `${what}.`,
  wall: (a: string, b: string) => `No message passes between sides ${a} and ${b}.`,
  client: 'A client contacts one node; a follower forwards the request to the leader.',
};
