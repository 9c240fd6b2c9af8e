/** Message names for users: the Raft paper's (the default) or etcd's. Every catalogue has one function for them, `messageName`. */
import type { MessageType } from '#raft';

export const MESSAGE_NAMINGS = ['paper', 'etcd'] as const;
export type MessageNaming = (typeof MESSAGE_NAMINGS)[number];

export type MessageNamer = (type: MessageType) => string;

/** A language's words for the messages that have no name in the paper or the dissertation. */
interface PlainNames {
  readonly reply: (request: string) => string;
  readonly heartbeat: string;
  readonly proposal: string;
  readonly transfer: string;
  readonly diskReport: string;
}

/** Returns the namer for the paper's names. Types that never leave a node keep etcd's identifier. */
export function paperNames({ reply, heartbeat, proposal, transfer, diskReport }: PlainNames): MessageNamer {
  const names: Partial<Record<MessageType, string>> = {
    MsgVote: 'RequestVote',
    MsgVoteResp: reply('RequestVote'),
    MsgPreVote: 'PreVote',
    MsgPreVoteResp: reply('PreVote'),
    MsgApp: 'AppendEntries',
    MsgAppResp: reply('AppendEntries'),
    MsgHeartbeat: heartbeat,
    MsgHeartbeatResp: reply(heartbeat),
    MsgSnap: 'InstallSnapshot',
    MsgSnapStatus: reply('InstallSnapshot'),
    MsgTimeoutNow: 'TimeoutNow',
    MsgReadIndex: 'ReadIndex',
    MsgReadIndexResp: reply('ReadIndex'),
    MsgProp: proposal,
    MsgTransferLeader: transfer,
    MsgStorageAppendResp: diskReport,
  };
  return (type) => (Object.hasOwn(names, type) ? names[type] : undefined) ?? type;
}

const etcdName: MessageNamer = (type) => type;

/** Returns the catalogue with the chosen names. */
export function withMessageNames<Text extends { readonly messageName: MessageNamer }>(text: Text, naming: MessageNaming): Text {
  return naming === 'paper' ? text : { ...text, messageName: etcdName };
}
