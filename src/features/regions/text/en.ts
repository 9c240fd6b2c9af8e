/** English: regions, and what they share. */
import type { Index, NodeId, Term } from '#raft';

export const REGIONS_EN = {
  title: 'Regions',
  none: 'All nodes of this cluster form one Raft group. With Multi-Raft, TiKV and CockroachDB run thousands of groups on the same nodes, one per key range.',
  open: 'Open two regions on four nodes',

  bar: 'Region shown',
  all: 'All regions',
  short: (region: number): string => `r${region}`,
  region: (region: number): string => `Region ${region}`,
  /** `from` = '' or `to` = '': no border there. */
  keys: (from: string, to: string): string => {
    if (from === '') return to === '' ? 'all keys' : `keys before ${to}`;
    return to === '' ? `keys from ${from}` : `keys from ${from}, before ${to}`;
  },
  /** The same as an interval. */
  range: (from: string, to: string): string =>
    from + to === '' ? 'all keys' : from === '' ? `before ${to}` : to === '' ? `from ${from}` : `[${from}, ${to})`,
  leader: (node: NodeId): string => (node === 0 ? 'no leader' : `leader: node ${node}`),

  table: 'Replicas: each region is a Raft group on a subset of the nodes',
  column: 'Region',
  node: (node: NodeId): string => `Node ${node}`,
  leads: (count: number): string => `leads ${count}`,
  member: (region: number, node: NodeId, role: string, term: Term, applied: Index): string =>
    `Region ${region} on node ${node}: ${role}, term ${term}, applied ${applied}`,
  absent: (region: number, node: NodeId): string => `Region ${region} has no replica on node ${node}`,
  state: (term: Term, applied: Index): string => `t${term}·${applied}`,
  gone: (region: number, node: NodeId): string => `Region ${region} on node ${node}: replica removed (tombstone)`,
  /** A member without a snapshot. */
  empty: 'empty',
  epoch: (members: number, keys: number): string => `epoch ${members}, ${keys}`,
  behind: (region: number, node: NodeId, members: number, keys: number): string =>
    `Region ${region} on node ${node} is still at epoch ${members}, ${keys}`,
  epochMeans:
    'Epoch: the first number increases with each membership change, the second when the key range changes. An outdated epoch is shown in parentheses.',
  asleep: (region: number, node: NodeId): string => `Region ${region} on node ${node} is hibernating`,
  sleeps: ', hibernating',
  sleepMeans: 'z = hibernating: the region is idle, so the replica sends no heartbeats and has no election timeout.',
  legend: 't = term, then the applied index. Each region has its own term, log and leader.',

  splitAt: (region: number): string => `Split region ${region} at key`,
  split: 'Split',
  move: (region: number): string => `Move a replica of region ${region}`,
  moveFrom: (region: number): string => `Move region ${region} from node`,
  moveTo: 'to',
  moveAnother: 'Done',
  moveStep: {
    learner: (_from: NodeId, to: NodeId): string => `Add node ${to} as a learner`,
    snapshot: (_from: NodeId, to: NodeId): string => `Waiting for node ${to} to install the snapshot`,
    transfer: (from: NodeId, _to: NodeId): string => `Transfer leadership from node ${from}`,
    votes: (from: NodeId, to: NodeId): string => `Promote node ${to}, demote node ${from}`,
    joint: (_from: NodeId, _to: NodeId): string => 'Leave joint consensus',
    remove: (from: NodeId, _to: NodeId): string => `Remove node ${from}`,
  },
  moveSteps: {
    learner: 'learner',
    snapshot: 'snapshot',
    transfer: 'transfer',
    votes: 'joint',
    joint: 'leave joint',
    remove: 'remove',
  },

  shared: (node: NodeId): string => `Resources shared by the regions on node ${node}`,
  choose: 'Node',
  disk: 'One disk, one log',
  diskMeans: 'Each box is one fsync and lists the regions whose writes it persisted.',
  syncs: (syncs: number, writes: number): string =>
    syncs === 0
      ? 'No fsync in the last second.'
      : `Last second: ${syncs} ${syncs === 1 ? 'fsync' : 'fsyncs'} for ${writes} ${writes === 1 ? 'write' : 'writes'}.`,
  done: (regions: string): string => `Synced: ${regions}`,
  running: (regions: string): string => `Syncing now: ${regions}`,
  next: (regions: string): string => `Waiting for the next fsync: ${regions}`,
  now: 'now',
  later: 'next',

  connections: 'One connection per peer',
  connectionsMean:
    'Messages sent at the same time are batched into one packet. Select a message to view it in its region, or to drop, hold or delay the whole packet.',
  packet: (messages: number): string => (messages === 1 ? 'Packet (1 message)' : `Whole packet (${messages} messages)`),
  packets: (packets: number, messages: number): string =>
    packets === 0
      ? 'Nothing sent in the last second.'
      : `Last second: ${messages} ${messages === 1 ? 'message' : 'messages'} in ${packets} ${packets === 1 ? 'packet' : 'packets'}.`,
  to: (node: NodeId): string => `to ${node}`,

  heartbeats: 'Heartbeats',
  travel: 'Send heartbeats',
  ways: {
    alone: ['individually', 'Each message is sent in its own packet.'],
    bundled: [
      'batched',
      'Messages sent at the same time share a packet, as in TiKV. Idle regions rarely send heartbeats at the same time.',
    ],
    collected: [
      'coalesced',
      'Heartbeats are queued and sent together in one packet, as in CockroachDB. Each region still receives and handles its own heartbeat.',
    ],
    shared: [
      'with one shared reply',
      'A CockroachDB bug from 2015 (issue 1024): one reply counts for all regions, so a leader steps down because of another region’s term.',
    ],
  },
  allPackets: (packets: number, messages: number): string =>
    `All nodes, last second: ${messages} ${messages === 1 ? 'message' : 'messages'} in ${packets} ${packets === 1 ? 'packet' : 'packets'}.`,

  support: (messages: number): string =>
    `Nodes also exchange liveness support: ${messages} messages per round, regardless of the number of regions. If a leader’s node loses support, its hibernating regions wake up.`,
  supportEnded: (by: NodeId, of: NodeId): string => `Node ${by} no longer supports node ${of}.`,

  questions: 'Common questions',
  answers: [
    [
      'Region 1 is on nodes 1, 2, 3 and region 2 on nodes 1, 3, 4. How does node 1 serve both?',
      'It runs two Raft cores, one per region. Membership is per region, not per node. In etcd’s library, these are two RawNodes.',
    ],
    [
      'Do all regions share storage and connections?',
      'Yes. They share a connection, and each message carries its region ID. They also share a log file, from which each region reads only its own entries.',
    ],
    ['Does a shared log mean shared indexes?', 'No. Each region numbers its own entries, so every region has its own index 2.'],
    [
      'Why not one Raft group for all regions?',
      'Term, vote, log and commit index would be shared, so all regions would have the same members and the same leader.',
    ],
    [
      'Is one heartbeat between two nodes enough for all regions?',
      'No. A reply from a region in term 8 would make another region’s leader in term 6 step down. CockroachDB had this bug in 2015 (issue 1024). Heartbeats can share a packet, but each region needs its own.',
    ],
    [
      'When does a node create a Raft core for a region?',
      'When the cluster starts, when the node applies a split, or when it receives the first message for a region of which it has no replica. Such a replica is uninitialized until it receives a snapshot.',
    ],
    [
      'Are keys assigned to regions by hash?',
      'No, by range. TiDB’s AUTO_RANDOM prefixes row IDs with random bits, so new rows spread over many ranges instead of the last one.',
    ],
    [
      'Where does TiKV keep the log?',
      'In a log engine shared by all regions on the node; the data is in RocksDB. MemoryStorage in etcd’s library is only the part that the Raft core reads.',
    ],
    [
      'When a node is lost, what replaces its replicas?',
      'Not Raft itself. TiKV uses the Placement Driver (PD); CockroachDB runs an allocator on every node.',
    ],
  ],
};
