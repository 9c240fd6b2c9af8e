/** The content of a message on the ring: its name and the entries or the commit index that it carries. */
import type { Message, Term } from '#raft';
import type { NodeView } from '#sim';
import { isFigure2Message } from '../frame/looks.ts';
import { messageLabel } from '../frame/message-label.ts';
import { cellText } from '../log/cell-text.ts';
import type { FirstPageCatalogue } from '../text/catalogue.ts';
import type { Size } from './space.ts';
import { textWidth } from './text-width.ts';

/** A log cell in a message. `x` is its centre. A cell without a term counts the entries that are left out. */
export interface MessageCell {
  readonly term: Term | undefined;
  readonly text: string;
  readonly x: number;
  readonly width: number;
}

/** Lines of text above a row of cells. */
export interface MessageCard extends Size {
  readonly lines: readonly string[];
  readonly cells: readonly MessageCell[];
}

export interface MessageContent {
  readonly carries: 'entries' | 'commit' | 'heartbeat' | 'other';
  readonly label: MessageCard;
  /** The payload without the name, for where the label has no room. */
  readonly short: MessageCard | undefined;
}

/** Pixels: the height of a line and of a cell, and the padding around them. */
export const CARD = { line: 15, cell: 31, padding: 3 } as const;

function card(lines: readonly string[], items: readonly Pick<MessageCell, 'term' | 'text'>[] = []): MessageCard {
  let rowWidth: number = CARD.padding;
  const cells = items.map((item) => {
    const width = item.term === undefined ? textWidth(item.text, 12) : Math.max(CARD.cell, textWidth(item.text, 12) + 6);
    rowWidth += width + CARD.padding;
    return { ...item, width, x: rowWidth - CARD.padding - width / 2 };
  });
  return {
    lines,
    cells: cells.map((cell) => ({ ...cell, x: cell.x - rowWidth / 2 })),
    width: Math.max(rowWidth, ...lines.map((line) => textWidth(line, 12) + 12)),
    height: lines.length * CARD.line + (cells.length > 0 ? CARD.cell : 0) + 2 * CARD.padding,
  };
}

/** `receiver` is the receiving node when the message was sent. A message without entries shows its commit index only if that was new to it. */
export function messageContent(message: Message, receiver: NodeView | undefined, text: FirstPageCatalogue): MessageContent {
  const { type, entries, commit } = message;
  const name = messageLabel(message, text);
  if (type === 'MsgApp' && entries.length > 0) {
    const cells = (most: number): readonly Pick<MessageCell, 'term' | 'text'>[] => {
      const shown = entries.length > most ? entries.slice(1 - most) : entries;
      const omitted = shown === entries ? [] : [{ term: undefined, text: `${entries.length - shown.length}+` }];
      return [...omitted, ...shown.map((entry) => ({ term: entry.term, text: cellText(text, entry) }))];
    };
    return { carries: 'entries', label: card([name], cells(3)), short: card([], cells(2)) };
  }
  const withLine = (carries: MessageContent['carries'], line: string): MessageContent => ({
    carries,
    label: card([name, line]),
    short: card([line]),
  });
  const isNewCommit = commit > (receiver?.commit ?? 0);
  // etcd answers a heartbeat reply with an empty AppendEntries while entries are unacknowledged. That is as routine as the heartbeat.
  if (type === 'MsgApp') return isNewCommit ? withLine('commit', text.ring.commit(commit)) : withLine('heartbeat', text.ring.empty);
  if (type === 'MsgHeartbeat' && isNewCommit && receiver?.health === 'up') return withLine('commit', text.ring.commit(commit));
  if (type === 'MsgHeartbeat' && isFigure2Message(message)) return withLine('heartbeat', text.ring.heartbeat);
  return { carries: type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp' ? 'heartbeat' : 'other', label: card([name]), short: undefined };
}
