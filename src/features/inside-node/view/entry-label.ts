/** The short labels of entries and membership changes. */
import type { ConfChangeSingle, Entry } from '#raft';
import { cellText } from '#view/log';
import { changesIn } from '../core/index.ts';
import type { InsideText } from '../text/index.ts';
import { clipped, labelWidth } from './chips.ts';

export function changesLabel(changes: readonly ConfChangeSingle[], { inside }: InsideText): string {
  return changes.map(({ type, nodeId }) => `${inside.changes[type]} ${nodeId}`).join(', ') || inside.changes.leave;
}

export function entryLabel(entry: Entry, text: InsideText): string {
  const changes = changesIn(entry);
  return changes === undefined ? cellText(text, entry) : changesLabel(changes, text);
}

/** Returns the text of a cell that is `room` pixels wide: the entry's term and, where it fits, its command. */
export function cellLabel(entry: Entry, room: number, fontSize: number, text: InsideText): string {
  const term = text.inside.briefTerm(entry.term);
  if (room < 40) return term;
  const labels = [entryLabel(entry, text), cellText(text, entry), cellText(text, entry, 5)].map((command) => `${term} ${command}`);
  return labels.find((label) => labelWidth(label, fontSize) <= room) ?? clipped(labels.at(-1) ?? term, room, fontSize);
}
