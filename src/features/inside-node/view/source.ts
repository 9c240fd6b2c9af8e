/** Where each part of a node is in the source. The names are those of etcd 3.6 and its Raft library, and Flotilla's paths begin in src/. */
import type { Station } from './places.ts';

export const PROJECTS = ['raft', 'raftexample', 'etcd', 'flotilla'] as const;
export type Project = (typeof PROJECTS)[number];

/** The rows of the Source panel's table, in order. */
export const SOURCE_ROWS = [
  'api',
  'store',
  'loop',
  'core',
  'unstable',
  'memory',
  'disk',
  'transport',
  'reads',
] as const satisfies readonly (Station | 'reads')[];
export type SourceRow = (typeof SOURCE_ROWS)[number];

/** Marks a part that a project takes from the Raft library. */
export const LIBRARY = 'library';

/** The location of each part in each project. An empty string means that the project has no such part. */
export const SOURCE: Readonly<Record<Project, Readonly<Record<SourceRow, string>>>> = {
  raft: {
    api: '',
    store: '',
    loop: '',
    core: 'raft.go: raft.Step; node.go: node.run',
    unstable: 'log_unstable.go: unstable',
    memory: 'storage.go: MemoryStorage',
    disk: '',
    transport: 'Ready.Messages; node.Step',
    reads: 'read_only.go: readOnly',
  },
  raftexample: {
    api: 'httpapi.go: ServeHTTP',
    store: 'kvstore.go: Propose, readCommits',
    loop: 'raft.go: serveChannels',
    core: LIBRARY,
    unstable: LIBRARY,
    memory: 'raftStorage.Append',
    disk: 'wal.Save, saveSnap',
    transport: 'transport.Send; Process',
    reads: 'kvstore.go: Lookup',
  },
  etcd: {
    api: 'v3rpc: kvServer.Put',
    store: 'EtcdServer.applyAll, mvcc',
    loop: 'raftNode.start: r.Ready()',
    core: LIBRARY,
    unstable: LIBRARY,
    memory: 'raftStorage.Append',
    disk: 'storage.Save: WAL.Save',
    transport: 'Transport.Send: peer.pick',
    reads: 'linearizableReadLoop',
  },
  flotilla: {
    api: 'node/ready/requests.ts',
    store: 'node/key-value.ts',
    loop: 'node/process.ts: drain; node/ready/sync-ready.ts',
    core: 'raft/step/step.ts, raft/rawnode.ts',
    unstable: 'raft/log/unstable.ts',
    memory: 'raft/log/storage.ts',
    disk: 'wal/wal.ts, wal/disk.ts',
    transport: 'sim/network/network.ts',
    reads: 'node/reads.ts',
  },
};
