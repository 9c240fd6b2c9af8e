/** English: what a mark of the picture means, in one sentence, for whoever points at it. */
import type { Index, NodeId, Term } from '#raft';
import type { Role } from '../../frame/looks.ts';
import type { EntryState } from '../../log/rows.ts';

export const TIPS_EN = {
  status: {
    held: 'It is held until it is released.',
    waiting: 'It waits until the node is resumed.',
    lost: 'It is lost and will not arrive.',
  },
  role: {
    follower: 'It stores what the leader sends, and votes.',
    candidate: 'It has heard from no leader and requests votes.',
    'pre-candidate': 'It asks whether it could win before it starts a new term.',
    leader: 'It takes the clients’ requests and replicates its log.',
    learner: 'It receives the log, but has no vote.',
    off: 'It has not been started yet.',
    down: 'Only what is on its disk is left; it can restart from there.',
    stopped: 'It has stopped itself, because it must not go on with this disk.',
  } satisfies Record<Role, string>,
  stale: (term: Term, newer: Term) => `Term ${term} is over: it does not know term ${newer} yet, and cannot commit new entries.`,
  paused: 'It is paused: messages to it are queued.',
  term: 'Every election starts a new term; a term has one leader at most.',
  timer: {
    title: 'Election timeout',
    left: (left: number, whole: number, node: NodeId) =>
      `${left} of ${whole} ms are left; when it runs out, node ${node} starts an election.`,
    none: 'It has no vote, so it never starts an election.',
    earliest: 'Earliest election timeout',
    earliestMeans: (millis: number) => `Timeouts are random, so that few run out together: never less than ${millis} ms.`,
    heartbeat: 'Heartbeat timer',
    heartbeatLeft: (millis: number) => `The leader sends the next heartbeat in ${millis} ms.`,
    quorum: 'Quorum check',
    quorumMeans: 'When it runs out, the leader steps down unless a majority has answered.',
  },
  vote: {
    title: (voter: NodeId) => `Vote of node ${voter}`,
    asked: 'There is no answer yet.',
    answering: 'The answer is in flight.',
    granted: (candidate: NodeId) => `Node ${candidate} has this vote.`,
    refused: (candidate: NodeId) => `Node ${candidate} was denied this vote.`,
  },
  log: {
    title: 'Log',
    none: 'It has no entries yet.',
    to: (last: Index, commit: Index) => `The last entry is ${last}; committed up to ${commit}.`,
    strip: 'The last entries, coloured by term; a dark edge means committed.',
  },
  votedFor: (vote: NodeId, term: Term) => `It voted for node ${vote} in term ${term}.`,
  flag: {
    stable: 'S: on disk',
    commit: 'C: committed',
    applied: 'A: applied',
    stableMeans: (node: NodeId, index: Index) => `Node ${node} has everything up to entry ${index} on disk.`,
    commitMeans: (node: NodeId, index: Index) => `Node ${node} knows that everything up to entry ${index} is committed.`,
    appliedMeans: (node: NodeId, index: Index) => `Node ${node} has applied everything up to entry ${index} to its key-value store.`,
  },
  entry: {
    unstable: 'The entry is in the node’s memory only; a crash now may lose it.',
    stable: 'The entry is on the node’s disk and survives a crash.',
    committed: 'A majority has stored the entry: it will not be lost.',
    applied: 'The command has been run on the key-value store.',
  } satisfies Record<EntryState, string>,
  group: (name: string, nodes: readonly NodeId[]) => `Group ${name}: ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')}`,
  groupCan: (what: string) => `${what}.`,
  wall: (a: string, b: string) => `No message passes between groups ${a} and ${b}.`,
  client: 'Clients ask one node; a node that does not lead forwards the request to the leader.',
  call: {
    asked: (node: NodeId, what: string) => `It sends to node ${node}: ${what}.`,
    answered: (result: string) => `The response: ${result}.`,
  },
};
