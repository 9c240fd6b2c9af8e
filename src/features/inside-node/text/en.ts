/** English: the inside of a node, step by step. */
import type { Index, NodeId, Term } from '#raft';
import type { Station } from '../view/places.ts';

const entries = (from: Index, to: Index) => (from >= to ? `entry ${to}` : `entries ${from} to ${to}`);
const Entries = (from: Index, to: Index) => (from >= to ? `Entry ${to}` : `Entries ${from} to ${to}`);
const is = (from: Index, to: Index) => (from >= to ? 'is' : 'are');
const nodes = (ids: readonly NodeId[]) =>
  ids.length === 1 ? `node ${ids[0]}` : `nodes ${ids.slice(0, -1).join(', ')} and ${ids.at(-1) ?? ''}`;

export const INSIDE_EN = {
  label: (id: NodeId, role: string, term: Term) => `Inside node ${id}, ${role}, term ${term}`,
  tab: (id: NodeId, role: string, term: Term) => `${id} · ${role} · t${term}`,
  waitingRead: (readIndex: string) => `a read waits: ${readIndex}`,
  votedFor: (vote: NodeId) => `vote ${vote}`,
  out: 'All nodes',
  outHint: 'Back to all nodes (Esc)',
  enter: (id: NodeId, role: string) => `Look inside node ${id}, ${role}`,
  more: (count: number) => `+${count}`,
  steps: 'Steps inside the node',
  substep: (place: number, of: number) => `Substep ${place} of ${of}`,
  step: (step: number, of: number) => `Step ${step} of ${of}`,
  stepName: (step: number, of: number, what: string) => `Step ${step} of ${of}: ${what}`,
  previous: 'Previous step',
  next: 'Next step',
  follow: 'Follow the write',
  followHint: 'Next step follows the write from node to node',
  elsewhere: 'Elsewhere',
  goThere: (id: NodeId) => `Look inside node ${id}`,
  client: 'client',
  write: 'Write a value',
  writeHint: 'Send a client write to this node',
  waits: 'waiting',
  stations: {
    api: 'Client API',
    store: 'Key-value store',
    loop: 'Node loop',
    core: 'Raft core',
    transport: 'Transport',
    unstable: 'In the core',
    memory: 'In memory',
    disk: 'On disk',
  } satisfies Record<Station, string>,
  second: { unstable: 'unstable', memory: 'MemoryStorage', disk: 'write-ahead log' },
  vote: (term: Term, vote: NodeId) => (vote === 0 ? `term ${term}` : `term ${term}, vote ${vote}`),
  flipped: (bit: number, offset: number) => `bit ${bit} of byte ${offset} flipped`,
  compacted: (to: Index) => `snapshot …${to}`,
  /** Two lines. */
  lost: ['lost in a', 'power failure'],
  bars: ['committed', 'applied'],
  holds: {
    entries: (from: Index, to: Index) => (to < from ? 'no entries' : entries(from, to)),
    notOnDisk: (from: Index, to: Index) => `${entries(from, to)} not yet on disk`,
    pairs: (pairs: readonly string[]) => (pairs.length === 0 ? 'empty' : pairs.join(', ')),
  },

  /** On what moves: a few letters. */
  loads: { request: 'request', state: 'term, vote', value: 'value', snapshot: 'snapshot', event: 'event' },

  says: {
    ask: (op: string) => [`A client sends ${op}.`, 'The request arrives at this node’s client API.'],
    proposeWrite: ['The request is proposed to the Raft core.', 'The client waits until its entry is applied.'],
    proposeRead: ['The read goes to the Raft core.', 'It needs no log entry, only a read index.'],
    refuse: ['The client receives an error.', 'This node cannot accept the request now.'],
    arrive: (from: NodeId) => `A message from node ${from} reaches the core.`,
    carries: {
      entries: (from: Index, to: Index, commit: Index) => `It carries ${entries(from, to)} and the leader’s commit index, ${commit}.`,
      commit: (commit: Index) => `It carries no entries, only commit index ${commit}.`,
      stored: (from: NodeId, index: Index) => `Node ${from} has persisted the log up to entry ${index}.`,
      rejected: (from: NodeId, index: Index) => `Node ${from}’s log does not match at entry ${index}.`,
      voteRequest: (from: NodeId, term: Term) => `Node ${from} requests a vote for term ${term}.`,
      granted: (from: NodeId) => `Node ${from} grants its vote.`,
      denied: (from: NodeId) => `Node ${from} denies its vote.`,
      heartbeat: 'It is a heartbeat from the leader.',
      heartbeatAnswer: (from: NodeId) => `Node ${from} replies to a heartbeat.`,
      snapshot: (index: Index) => `It carries a snapshot up to entry ${index}.`,
      read: 'A follower requests a read index.',
      readAnswer: (index: Index) => `The read index is ${index}.`,
      proposal: 'A follower forwards a client request.',
      other: '',
    },
    report: ['The transport reports to the core.', 'It reports the result of sending to another node.'],
    tick: ['A clock tick drives the core.', 'No message has arrived; a timer has expired.'],
    order: ['An operator issues a command.', 'The node loop passes it to the core.'],
    core: 'The Raft core processes the input.',
    appendOwn: (from: Index, to: Index) => [`The core appends ${entries(from, to)}.`, 'So far it is only in memory, in the unstable log.'],
    appendTheirs: (from: Index, to: Index) => [
      `The core appends ${entries(from, to)}.`,
      'The preceding entry matches the leader’s, so the consistency check passes.',
    ],
    commitOwn: (from: Index, to: Index) => [
      `${Entries(from, to)} ${is(from, to)} committed.`,
      'A majority has persisted the log up to this index.',
    ],
    commitSnapshot: (from: Index, to: Index) => [
      `${Entries(from, to)} ${is(from, to)} committed.`,
      'A snapshot contains only committed entries.',
    ],
    commitTheirs: (from: Index, to: Index) => [
      `${Entries(from, to)} ${is(from, to)} committed.`,
      'The leader’s message carries the new commit index.',
    ],
    ready: 'The node loop receives a Ready: a batch of pending work.',
    todo: {
      save: (from: Index, to: Index) => `persist ${entries(from, to)}`,
      saveState: 'persist term and vote',
      send: (count: number) => (count === 1 ? 'send 1 message' : `send ${count} messages`),
      apply: (from: Index, to: Index) => `apply ${entries(from, to)}`,
      read: 'serve a read',
      none: 'record the state change',
    },
    sendFirst: (to: readonly NodeId[]) => [
      'The messages are sent first.',
      `They go to ${nodes(to)}, so leader and followers write in parallel.`,
    ],
    sendAfter: (to: readonly NodeId[]) => [
      'Only now is the reply sent.',
      `It goes to ${nodes(to)}; the state that it reports is now persisted.`,
    ],
    requestAfter: (to: readonly NodeId[]) => [
      'Only now are the requests sent.',
      `They go to ${nodes(to)}; the new term and the vote are now persisted.`,
    ],
    send: (to: readonly NodeId[], count: number) => [
      count === 1 ? `A message is sent to ${nodes(to)}.` : `${count} messages are sent to ${nodes(to)}.`,
      'The node loop passes messages to the transport.',
    ],
    write: (from: Index, to: Index) => [
      `${Entries(from, to)} ${is(from, to)} written.`,
      'The write goes to the write-ahead log and MemoryStorage. Until the fsync, a power failure can lose it.',
    ],
    writeState: ['Term, vote and commit index are written.', 'A node that forgot its vote could vote twice in a term.'],
    flush: ['The fsync starts.', 'Everything that depends on this write waits for it.'],
    flushed: ['The fsync completes.', 'The write is now durable and survives a power failure.'],
    install: (index: Index) => [`The snapshot up to entry ${index} is installed.`, 'The state machine is restored from it.'],
    hand: (from: Index, to: Index) => [
      `${Entries(from, to)} ${is(from, to)} passed to the apply thread.`,
      'The node loop does not wait for it.',
    ],
    apply: (from: Index, to: Index, op: string) => [
      `${Entries(from, to)} ${is(from, to)} applied${op === '' ? '' : `: ${op}`}.`,
      'The state machine, a key-value store, executes committed entries.',
    ],
    applyNothing: (from: Index, to: Index) => [
      `${Entries(from, to)} ${is(from, to)} applied.`,
      'A no-op entry does not change the state machine.',
    ],
    read: ['The key-value store is read.', 'It has applied all entries up to the read index.'],
    answer: (result: string) => (result === '' ? 'The client receives the response.' : `The client receives the response: ${result}.`),
    answeredRead: 'The value reflects all writes completed before the read began.',
    answeredWrite: 'Its entry is committed and applied.',
    advance: ['The core is told that the Ready has been processed.', 'Persisted entries leave the unstable log.'],
    snapshot: (index: Index) => [`A snapshot up to entry ${index} is written.`, 'It contains the entire state machine.'],
    compact: (index: Index) => [`The log is compacted up to entry ${index}.`, 'The snapshot replaces these entries.'],
    start: 'The node starts from its disk.',
    stop: ['The node is down.', 'All state that was not persisted is lost.'],
    disk: ['The disk has changed.', 'The node has not read it yet.'],
  },

  /** A whole etcd server stands where the key-value store would. */
  etcd: {
    store: 'Store',
    revision: (revision: number) => `revision ${revision}`,
    watches: (count: number) => (count === 1 ? '1 watch' : `${count} watches`),
    leases: (count: number) => (count === 1 ? '1 lease' : `${count} leases`),
    typed: (line: string) => [`A client runs: ${line}`, 'The command runs on this node and calls an etcd server.'],
    interrupted: ['Ctrl-C is pressed.', 'The command stops as soon as possible.'],
    arrive: (from: NodeId) => [
      `A message from node ${from} reaches the etcd server.`,
      'It is an RPC request or response and bypasses the Raft core.',
    ],
    propose: (names: string) => [`The etcd server proposes: ${names}.`, 'It becomes a log entry. The client waits until it is applied.'],
    forward: ['The etcd server proposes an entry.', 'This node is not the leader, so its core forwards the proposal.'],
    read: ['The etcd server requests a read index.', 'A linearizable read needs no log entry, but the leader must confirm its leadership.'],
    apply: (from: Index, to: Index, names: string, revision: number) => [
      `${Entries(from, to)} ${is(from, to)} applied: ${names}.`,
      `The store is at revision ${revision}.`,
    ],
    watch: (revision: number) => [`Watchers receive revision ${revision}.`, 'Each change is sent to them as soon as this node applies it.'],
    call: (to: readonly NodeId[]) => [
      `The etcd server contacts ${nodes(to)}.`,
      'It is an RPC request or response and bypasses the Raft core.',
    ],
    print: (line: string, hasEnded: boolean) => [
      line === '' ? 'The command has finished.' : `The terminal shows: ${line}`,
      hasEnded ? 'The output is complete.' : 'The command is still running.',
    ],
  },

  told: (id: NodeId) => `Inside node ${id}`,

  source: {
    title: 'Location in the source code',
    choose: 'Source',
    projects: { raft: 'Raft library', raftexample: 'raftexample', etcd: 'etcd server', flotilla: 'Flotilla' },
    none: '–',
    library: 'the Raft library',
    noneHint: 'No equivalent in this project',
    reads: 'Reads',
    how: {
      raft: 'The library does no network or disk I/O itself: it returns pending work in a Ready.',
      raftexample: 'raftexample persists before it sends on every node, and responds to clients at once. Its reads may be stale.',
      etcd: 'A leader sends before it persists (thesis 10.2.1). Followers persist first.',
      flotilla: 'As in the etcd server, but entries are applied only after they are persisted.',
    },
    channelsTitle: 'Channels and connections',
    channels: {
      proposeC: 'raftexample: writes from the store to the node loop',
      confChangeC: 'raftexample: membership changes to the node loop',
      commitC: 'raftexample: committed entries to the store (applyc in the etcd server)',
      propc: 'Raft library: proposals to the core',
      recvc: 'Raft library: other messages to the core',
      readyc: 'Raft library: each Ready to the node loop',
      stream: 'rafthttp: long-lived connections to each peer, for small and frequent messages',
      pipeline: 'rafthttp: one HTTP request per message, for snapshots and while no stream is open',
    },
    hint: 'Double-click a node, or press i, to look inside.',
  },
};
