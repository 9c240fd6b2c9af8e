/**
 * Which look a thing has, as a word: role, term slot, message kind. Colours themselves stand in the style sheet's tokens, so
 * that dark and light differ there alone; every word here is also carried by a shape, a glyph or a number, never by colour alone.
 */

import type { Message, MessageType, Term } from '#raft';
import { type ClusterSetup, isThere, type NodeView, type Role, roleOf } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';

export type { Role } from '#sim';
export { roleOf } from '#sim';

/** Colours of terms come in a cycle of six; the next six are striped, so that term 7 does not look like term 1. */
export const TERM_SLOTS = 6;

interface TermLook {
  /** 0 = no term yet; 1..TERM_SLOTS. */
  readonly slot: number;
  readonly striped: boolean;
}

export function termLook(term: Term): TermLook {
  if (term === 0) return { slot: 0, striped: false };
  return { slot: ((term - 1) % TERM_SLOTS) + 1, striped: Math.floor((term - 1) / TERM_SLOTS) % 2 === 1 };
}

/** Returns the name of a term's colour on a node. Term 0 is grey. */
export function termColour(term: Term): string {
  return term === 0 ? 'ink-muted' : `term-${termLook(term).slot}`;
}

type MessageKind = 'vote' | 'append' | 'heartbeat' | 'snapshot' | 'read' | 'transfer' | 'proposal';

const KINDS: Partial<Record<MessageType, MessageKind>> = {
  MsgVote: 'vote',
  MsgVoteResp: 'vote',
  MsgPreVote: 'vote',
  MsgPreVoteResp: 'vote',
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'heartbeat',
  MsgSnap: 'snapshot',
  MsgReadIndex: 'read',
  MsgReadIndexResp: 'read',
  MsgTimeoutNow: 'transfer',
  MsgTransferLeader: 'transfer',
  MsgProp: 'proposal',
  gRPC: 'proposal',
};

export function messageKind(type: MessageType): MessageKind {
  return KINDS[type] ?? 'append';
}

const REPLIES: ReadonlySet<MessageType> = new Set<MessageType>([
  'MsgAppResp',
  'MsgVoteResp',
  'MsgPreVoteResp',
  'MsgHeartbeatResp',
  'MsgReadIndexResp',
]);

/** True for a message of the paper's algorithm or of a user's program, which carries its RPC of Figure 2. */
export function isFigure2Message(message: Pick<Message, 'type'>): boolean {
  return 'rpc' in message;
}

/** Returns the type by which a message is named. In Figure 2 a heartbeat is an AppendEntries without entries, not a type of its own. */
export function namedType(message: Pick<Message, 'type'>): MessageType {
  if (!isFigure2Message(message)) return message.type;
  // etcd has no reply to a snapshot; its status report comes closest.
  if ((message as { readonly rpc?: { readonly type: string } }).rpc?.type === 'installSnapshotReply') return 'MsgSnapStatus';
  return message.type === 'MsgHeartbeat' ? 'MsgApp' : message.type === 'MsgHeartbeatResp' ? 'MsgAppResp' : message.type;
}

/** Requests are pointed pills, replies notched ones, a snapshot is a box. */
export type MessageShape = 'request' | 'reply' | 'box';

export function messageShape(type: MessageType): MessageShape {
  if (type === 'MsgSnap') return 'box';
  return REPLIES.has(type) ? 'reply' : 'request';
}

/** Returns the role that a node is drawn in. A new learner does not know its role until it has caught up, but its leader does. */
export function shownRole(node: NodeView, leader: NodeView | undefined): Role {
  if (node.hasExited) return 'stopped';
  const role = roleOf(node);
  return role === 'follower' && leader?.conf.learners.includes(node.id) && !node.conf.voters.includes(node.id) ? 'learner' : role;
}

/** Returns the name on a node's face. Tallies refer to nodes by number, so a member's name stands there only if it ends in that number. */
export function faceName({ logs }: ClusterSetup, id: number): string {
  const member = logs?.members[id - 1] ?? '';
  return member.replace(/^[a-z]/i, '') === `${id}` ? member : `${id}`;
}

/** Names a node's role. A node without a replica of the shown region may well be running, so it is not called "not started". */
export function roleWord({ screen }: Pick<Catalogue, 'screen'>, setup: ClusterSetup, node: NodeView | undefined, role: Role): string {
  return role === 'off' && node !== undefined && !isThere(node, setup) ? screen.outside : screen.role[role];
}
