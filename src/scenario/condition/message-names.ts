/** The page's English names of the message types. Files and conditions accept them as well as etcd's names. */
import { MESSAGE_TYPES, type MessageType } from '#raft';
import { SENT_TYPES } from '#sim';

const PAGE_NAMES: Readonly<Partial<Record<MessageType, string>>> = {
  MsgApp: 'AppendEntries',
  MsgAppResp: 'AppendEntries reply',
  MsgVote: 'RequestVote',
  MsgVoteResp: 'RequestVote reply',
  MsgHeartbeat: 'Heartbeat',
  MsgHeartbeatResp: 'Heartbeat reply',
  MsgPreVote: 'PreVote',
  MsgPreVoteResp: 'PreVote reply',
  MsgReadIndex: 'ReadIndex',
  MsgReadIndexResp: 'ReadIndex reply',
  MsgSnap: 'InstallSnapshot',
  MsgSnapStatus: 'InstallSnapshot reply',
  MsgTimeoutNow: 'TimeoutNow',
  MsgProp: 'Proposal',
  MsgTransferLeader: 'Transfer request',
};

export const MESSAGE_NAMES: readonly string[] = Object.values(PAGE_NAMES);

export function messageNameOf(type: MessageType): string {
  return PAGE_NAMES[type] ?? type;
}

/** Both names of every type that nodes send to each other, for completion. */
export const MESSAGE_WORDS: readonly string[] = [...SENT_TYPES.map(messageNameOf), ...SENT_TYPES];

const TYPES: ReadonlyMap<string, MessageType> = new Map(
  MESSAGE_TYPES.flatMap((type) => [[type, type] as const, [PAGE_NAMES[type]?.toLowerCase() ?? type, type] as const]),
);

/** Returns the type that has this name in etcd or, ignoring case, in the page. */
export function messageTypeOf(name: string): MessageType | undefined {
  return TYPES.get(name) ?? TYPES.get(name.toLowerCase());
}
