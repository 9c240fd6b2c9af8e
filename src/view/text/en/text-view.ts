/** English: the whole state as text, for readers who do not see the picture. */
import type { Index, NodeId, Term } from '#raft';

export const TEXT_VIEW_EN = {
  title: 'State as text',
  place: (step: number, head: number, time: string): string => `Step ${step} of ${head}, at ${time}.`,
  sections: {
    happened: 'What just happened',
    next: 'About to happen',
    nodes: 'Nodes',
    messages: 'Messages in flight',
    network: 'Network',
    calls: 'Clients',
    safety: 'Properties',
  },
  roundTrip: (pair: string, time: string) => `${pair}: ${time}`,
  nobodyLeads: 'No leader.',
  leads: (id: NodeId, term: Term): string => `Node ${id} is the leader of term ${term}.`,
  region: (region: number, leader: NodeId, term: Term): string =>
    leader === 0 ? `Region ${region}: no leader` : `Region ${region}: node ${leader} is the leader of term ${term}`,
  term: (term: Term): string => `Term ${term}`,
  vote: (vote: NodeId): string => (vote === 0 ? 'Has not voted in this term' : `Voted for node ${vote}`),
  follows: (lead: NodeId): string => (lead === 0 ? 'No known leader' : `Follows node ${lead}`),
  log: (count: number, last: Index): string =>
    count === 0 && last === 0 ? 'Log: empty' : `Log: ${count} ${count === 1 ? 'entry' : 'entries'}, the last is ${last}`,
  snapshot: (index: Index, term: Term): string => `Compacted up to entry ${index} of term ${term}`,
  earlier: (count: number): string => `${count} earlier`,
  entry: (index: Index, term: Term, state: string, what: string): string => `Entry ${index}, term ${term}, ${state}: ${what}`,
  commit: (commit: Index, applied: Index): string => `Commit index ${commit}, applied index ${applied}`,
  indexes: (last: Index, commit: Index): string => `Last entry ${last}, commit index ${commit}`,
  timer: (millis: number): string => `Election timeout in ${millis} ms`,
  noTimer: 'No election timer',
  disk: (last: Index, term: Term, vote: NodeId): string =>
    `Disk: entries up to ${last}, term ${term}, ${vote === 0 ? 'no vote' : `vote for node ${vote}`}`,
  unsynced: (count: number, bytes: number): string =>
    count === 0 ? 'All writes are persisted' : `Not on disk yet: ${count} ${count === 1 ? 'write' : 'writes'}, ${bytes} bytes`,
  flushing: (millis: string): string => `Disk write completes in ${millis}`,
  values: (pairs: readonly (readonly [string, string])[]): string =>
    pairs.length === 0 ? 'Key-value store: empty' : `Key-value store: ${pairs.map(([key, value]) => `${key} = ${value}`).join(', ')}`,
  believes: 'Follower progress',
  believed: (id: NodeId, state: string | undefined, match: Index, next: Index, more: string): string =>
    `Node ${id}: ${state === undefined ? '' : `${state}, `}matchIndex ${match}, nextIndex ${next}${more === '' ? '' : `, ${more}`}`,
  way: (from: NodeId, to: NodeId): string => `From node ${from} to node ${to}`,
  message: (type: string, what: string, when: string): string => `${type}: ${what} ${when}`,
  when: {
    flying: (millis: string): string => `Arrives in ${millis}.`,
    held: 'Held.',
    waiting: 'Queued.',
    lost: (why: string): string => `Will not arrive: ${why}.`,
  },
  noMessages: 'None.',
  whole: 'All nodes are connected.',
  side: (nodes: readonly NodeId[]): string => `One side of the partition: ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')}`,
  group: (nodes: readonly NodeId[], canCommit: boolean): string =>
    `${nodes.length === 1 ? 'Node' : 'Nodes'} ${nodes.join(', ')}: ${canCommit ? 'can elect and commit' : 'cannot commit'}`,
  link: (from: NodeId, to: NodeId, ways: string): string => `From node ${from} to node ${to}: ${ways}`,
  ways: {
    cut: 'cut',
    hold: 'holds messages',
    delay: (latency: string, jitter: string): string => `latency ${latency}, jitter ${jitter}`,
    loss: (percent: number): string => `loses ${percent} %`,
    duplicate: (percent: number): string => `duplicates ${percent} %`,
    reorder: 'reorders messages',
    drops: (types: readonly string[]): string => `drops ${types.join(', ')}`,
    holds: (types: readonly string[]): string => `holds ${types.join(', ')}`,
  },
  noCalls: 'No requests yet.',
  call: (op: string, node: NodeId, answer: string): string => `${op}, sent to node ${node}: ${answer}`,
  safe: 'All checked properties hold.',
  broken: (property: string, step: number, nodes: readonly NodeId[]): string =>
    `${property}: violated since step ${step}, by ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')}`,
};
