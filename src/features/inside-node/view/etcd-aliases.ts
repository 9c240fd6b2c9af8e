/** Further identifiers that the search finds. Each leads to the picture of one of etcd's names. */
import type { EtcdName } from './etcd-names.ts';
import { LIBRARY, PROJECTS, type Project, SOURCE, SOURCE_ROWS, type SourceRow } from './source.ts';

type Name = EtcdName['name'];

/** The main functions and types of raftexample, of the library's node.go and raft.go, and of the server's stop and gateway. */
const FUNCTIONS: Partial<Record<Name, readonly string[]>> = {
  httpKVAPI: ['serveHTTPKVAPI'],
  propc: ['node.Propose', 'stepWait', 'stepWithWaitOption'],
  MsgProp: ['ErrProposalDropped'],
  unstable: ['appendEntry'],
  Ready: ['HasReady', 'readyWithoutAccept', 'acceptReady', 'SoftState', 'MustSync'],
  RawNode: ['NewRawNode', 'newNode', 'newRaft'],
  Messages: ['raft.send', 'msgsAfterAppend'],
  MsgApp: ['sendAppend', 'maybeSendAppend'],
  rafthttp: ['serveRaft', 'processMessages'],
  stepFollower: ['handleAppendEntries'],
  'raftLog.committed': ['maybeCommit'],
  commitC: ['publishEntries'],
  appliedIndex: ['entriesToApply', 'appliedTo'],
  RejectHint: ['findConflictByTerm', 'MaybeDecrTo'],
  MaxUncommittedEntriesSize: ['increaseUncommittedSize', 'reduceUncommittedSize'],
  MsgUnreachable: ['ReportUnreachable'],
  tickc: ['node.Tick'],
  electionElapsed: ['tickElection', 'pastElectionTimeout', 'resetRandomizedElectionTimeout'],
  MsgHup: ['hup', 'Campaign', 'becomeCandidate', 'promotable'],
  HardState: ['loadState'],
  stepCandidate: ['poll', 'becomeLeader'],
  MsgVoteResp: ['becomeFollower', 'isUpToDate'],
  heartbeatElapsed: ['tickHeartbeat'],
  MsgBeat: ['bcastHeartbeat'],
  MsgHeartbeatResp: ['handleHeartbeat'],
  MsgPreVote: ['becomePreCandidate'],
  MsgTransferLeader: ['TransferLeadership', 'MoveLeader'],
  MsgTimeoutNow: ['sendTimeoutNow'],
  MsgReadIndex: ['ReadIndex', 'committedEntryInCurrentTerm'],
  ReadStates: ['responseToReadIndexReq', 'readStateC'],
  confChangeC: ['ProposeConfChange', 'EntryConfChange'],
  ApplyConfChange: ['switchToConfig'],
  errorC: ['raftNode.stop', 'stopHTTP', 'writeError', 'node.Stop'],
  maybeTriggerSnapshot: ['CreateSnapshot', 'snapCount'],
  MsgSnap: ['maybeSendSnapshot'],
  'Ready.Snapshot': ['handleSnapshot', 'raft.restore', 'publishSnapshot', 'recoverFromSnapshot'],
  StartNode: ['Bootstrap', 'startRaft', 'newRaftNode'],
  replayWAL: ['openWAL', 'loadSnapshot'],
  kvstore: ['newKVStore', 'getSnapshot'],
  cmux: ['grpc-gateway', 'WithPrefix'],
  longestConnected: ['EtcdServer.Stop', 'SIGTERM'],
  'peer-cert-allowed-cn': ['AllowedCN', 'TLS'],
};

/** The name whose picture shows each row of Source, unless a project has a closer one. */
const ROW_NAMES: Readonly<Record<SourceRow, Name>> = {
  api: 'MsgProp',
  store: 'appliedIndex',
  loop: 'raftNode',
  core: 'Step',
  unstable: 'unstable',
  memory: 'MemoryStorage',
  disk: 'WAL',
  transport: 'rafthttp',
  reads: 'MsgReadIndex',
};

const PROJECT_NAMES: Partial<Record<Project, Partial<Record<SourceRow, Name>>>> = {
  raft: { loop: 'RawNode' },
  raftexample: { api: 'httpKVAPI', store: 'kvstore', loop: 'serveChannels', reads: 'Lookup' },
  etcd: { api: 'v3rpc', store: 'applyc' },
};

/** Returns the files and identifiers in one cell of Source. */
export function identifiersIn(cell: string): readonly string[] {
  return cell === LIBRARY ? [] : (cell.match(/[\w./-]+/g) ?? []);
}

export function aliasesOf(name: Name): readonly string[] {
  const listed = PROJECTS.flatMap((project) =>
    SOURCE_ROWS.filter((row) => (PROJECT_NAMES[project]?.[row] ?? ROW_NAMES[row]) === name).flatMap((row) =>
      identifiersIn(SOURCE[project][row]),
    ),
  );
  return [...new Set([...(FUNCTIONS[name] ?? []), ...listed])].filter((alias) => alias !== name);
}
