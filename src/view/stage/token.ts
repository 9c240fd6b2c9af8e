/**
 * The token that stands for a message in flight. Messages about elections are round, those about the log are square, and those about
 * reads are diamonds. A request is filled and a reply is outlined. Entries look as they do in a log.
 */

import type { Message, MessageType } from '#raft';
import type { Shape } from '../drawing/index.ts';
import { textWidth } from '../drawing/text-width.ts';
import { messageKind, messageShape } from '../frame/index.ts';
import { carriesOnlyTerm } from '../frame/message-label.ts';
import { CELL, cellShapes, cellWidth, type EntryCell } from '../log/entry-cell.ts';
import { type StageLayout, smallestGap } from './layout.ts';
import type { MessageContent } from './message-content.ts';
import type { Size } from './space.ts';

export interface Token extends Size {
  readonly outline: 'round' | 'square' | 'diamond';
  /** `commit` is a tick before the commit index. */
  readonly sign?: 'tick' | 'cross' | 'commit' | 'snapshot' | undefined;
  readonly text?: string | undefined;
  /** The last entry that it carries, around the origin. */
  readonly entry?: readonly Shape[];
  readonly hasMoreEntries?: boolean;
  /** A pre-vote binds nobody, and has a broken border. */
  readonly isTentative?: boolean;
}

/** The sides of a token, in pixels. */
export const TOKEN = { large: 24, medium: 19, small: 15 } as const;
/** The side of a heartbeat, as a fraction of that. */
const HEARTBEAT = 0.62;
/** Pixels by which the token shows around an entry, in the colour of the message's own term. */
const RIM = 1.5;

/** The width of the tick before a commit index. */
const COMMIT_TICK = 9;

const TEXTS: Partial<Record<MessageType, string>> = {
  MsgVote: '?',
  MsgPreVote: '?',
  MsgTimeoutNow: '!',
  MsgTransferLeader: '»',
  MsgProp: '+',
  gRPC: '+',
};

/** The shortest link, in pixels, on which tokens have each size. */
const LINK_FOR = { large: 70, medium: 24 } as const;
const SHORTEST_LINKS = new WeakMap<StageLayout, number>();

export function tokenSide(layout: StageLayout): number {
  const { detail, rows, isInset } = layout;
  if (rows !== undefined || isInset || (detail !== 'full' && detail !== 'medium')) return TOKEN.small;
  const link = SHORTEST_LINKS.get(layout) ?? smallestGap(layout);
  SHORTEST_LINKS.set(layout, link);
  if (detail === 'full' && link >= LINK_FOR.large) return TOKEN.large;
  return link >= LINK_FOR.medium ? TOKEN.medium : TOKEN.small;
}

/** A message keeps its token from frame to frame, so that it is not drawn again. */
const KNOWN = new WeakMap<MessageContent, { readonly side: number; readonly hidesVerdict: boolean; readonly token: Token }>();

/** `hidesVerdict`: a reply has neither tick nor cross, because it could answer an open question. */
export function tokenOf(message: Message, content: MessageContent, side: number, hidesVerdict: boolean = false): Token {
  const known = KNOWN.get(content);
  if (known?.side === side && known.hidesVerdict === hidesVerdict) return known.token;
  const token = newToken(message, content, side, hidesVerdict);
  KNOWN.set(content, { side, hidesVerdict, token });
  return token;
}

function newToken(message: Message, content: MessageContent, side: number, hidesVerdict: boolean): Token {
  const { type, reject, context } = message;
  const kind = messageKind(type);
  const isReply = messageShape(type) === 'reply';
  const verdict = isReply && !hidesVerdict && !carriesOnlyTerm(message) ? (reject ? 'cross' : 'tick') : undefined;
  const sized = (length: number): Size => ({ width: length, height: length });
  const square = { ...sized(side), outline: 'square' } as const;

  if (kind === 'vote' || kind === 'transfer')
    return { ...square, outline: 'round', sign: verdict, text: TEXTS[type], isTentative: type.startsWith('MsgPreVote') };
  if (kind === 'read' || (kind === 'heartbeat' && context !== undefined))
    return { ...sized(side + 4), outline: 'diamond', sign: verdict, text: isReply ? undefined : '?' };
  if (kind === 'snapshot') return { ...square, sign: 'snapshot' };
  if (content.lastEntry !== undefined) return entryToken(content.lastEntry, message.entries.length, side);
  if (content.carries === 'heartbeat' && verdict !== 'cross') return { ...square, ...sized(Math.round(side * HEARTBEAT)) };
  if (content.carries !== 'commit') return { ...square, sign: verdict, text: TEXTS[type] };
  const text = side > TOKEN.small ? `${message.commit}` : undefined;
  return { ...square, width: Math.max(side, textWidth(text ?? '', 12) + COMMIT_TICK + 4), sign: 'commit', text };
}

/** The cell has the colour of its term, and shows its command. A small token, or an entry without a command, shows the term. */
function entryToken(whole: EntryCell, count: number, side: number): Token {
  const cell = side > TOKEN.small ? whole : { ...whole, label: '' };
  const worded = cell.label === '' ? cell : { ...cell, term: undefined };
  const width = cell.label === '' && (cell.term ?? 0) < 10 ? side : cellWidth(worded, CELL.twoLines);
  const box = { x: -width / 2, y: -side / 2, width, height: side };
  const ground = cellShapes({ ...cell, label: '' }, box).filter(({ type }) => type === 'path');
  const words = cellShapes(worded, box).filter(({ type }) => type !== 'path');
  return { width: width + 2 * RIM, height: side + 2 * RIM, outline: 'square', entry: [...ground, ...words], hasMoreEntries: count > 1 };
}
