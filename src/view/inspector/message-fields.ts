/** The fields of a message, under the names of the paper's Figures 2 and 13 or of etcd's `raftpb.Message`. */
import type { Entry, Message, MessageType } from '#raft';
import { namedType } from '../frame/looks.ts';

export type MessageField = readonly [name: string, value: number | boolean | readonly Entry[]];

/** `paper`: the paper's fields. `etcd`: those that etcd sets for this type. `raw`: all of etcd's. */
type FieldNames = 'paper' | 'etcd' | 'raw';

const ETCD_FIELDS = {
  Term: ({ term }) => term,
  LogTerm: ({ logTerm }) => logTerm,
  Index: ({ index }) => index,
  Entries: ({ entries }) => entries,
  Commit: ({ commit }) => commit,
  Reject: ({ reject }) => reject,
  RejectHint: ({ rejectHint }) => rejectHint,
} satisfies Record<string, (message: Message) => MessageField[1]>;

type EtcdField = keyof typeof ETCD_FIELDS;

const USED_FIELDS: Partial<Record<MessageType, readonly EtcdField[]>> = {
  MsgVote: ['LogTerm', 'Index'],
  MsgPreVote: ['LogTerm', 'Index'],
  MsgVoteResp: ['Reject'],
  MsgPreVoteResp: ['Reject'],
  MsgApp: ['LogTerm', 'Index', 'Entries', 'Commit'],
  MsgAppResp: ['Index', 'Reject'],
  MsgHeartbeat: ['Commit'],
  MsgProp: ['Entries'],
  MsgReadIndexResp: ['Index'],
};

/** Zeros are included. With `isEtcd`, a rejection also has etcd's hint, for which the paper has no field. */
export function messageFields(message: Message, names: FieldNames, isEtcd: boolean): readonly MessageField[] {
  const field = (name: EtcdField): MessageField => [name, ETCD_FIELDS[name](message)];
  const hint = isEtcd && message.type === 'MsgAppResp' && message.reject ? [field('RejectHint'), field('LogTerm')] : [];
  const ofPaper = names === 'paper' ? (namedType(message) === 'MsgSnapStatus' ? [] : paperFields(message, isEtcd)) : undefined;
  if (ofPaper !== undefined) return [['term', message.term], ...ofPaper, ...hint];
  const { index, term } = message.snapshot?.metadata ?? {};
  const snapshot: readonly MessageField[] =
    index === undefined || term === undefined
      ? []
      : [
          ['Snapshot.Index', index],
          ['Snapshot.Term', term],
        ];
  if (names === 'raw') return [...(Object.keys(ETCD_FIELDS) as EtcdField[]).map(field), ...snapshot];
  return [field('Term'), ...(USED_FIELDS[message.type] ?? []).map(field), ...hint, ...snapshot];
}

/** The fields after `term`; undefined for a type that the paper does not have. */
function paperFields(
  { type, from, index, logTerm, entries, commit, reject, snapshot }: Message,
  isEtcd: boolean,
): readonly MessageField[] | undefined {
  const append: readonly MessageField[] = [
    ['leaderId', from],
    ['prevLogIndex', index],
    ['prevLogTerm', logTerm],
    ['entries', entries],
    ['leaderCommit', commit],
  ];
  if (type === 'MsgVote' || type === 'MsgPreVote')
    return [
      ['candidateId', from],
      ['lastLogIndex', index],
      ['lastLogTerm', logTerm],
    ];
  if (type === 'MsgVoteResp' || type === 'MsgPreVoteResp') return [['voteGranted', !reject]];
  // etcd's heartbeat does not check the log, so it has no previous entry and its reply no result.
  if (type === 'MsgHeartbeat' && isEtcd)
    return [
      ['leaderId', from],
      ['leaderCommit', commit],
    ];
  if (type === 'MsgHeartbeatResp' && isEtcd) return [];
  if (type === 'MsgApp' || type === 'MsgHeartbeat') return append;
  if (type === 'MsgAppResp' || type === 'MsgHeartbeatResp') return [['success', !reject]];
  return (
    snapshot && [
      ['leaderId', from],
      ['lastIncludedIndex', snapshot.metadata.index],
      ['lastIncludedTerm', snapshot.metadata.term],
    ]
  );
}
