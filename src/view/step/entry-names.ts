/** Names entries by what they hold. An index alone is ambiguous, because two logs can have different entries there. */
import { type ClientOp, decodeRequest } from '#node';
import type { Entry, Index } from '#raft';
import { entryAt, type Frame, type NodeView } from '#sim';
import { commandName } from '../log/cell-text.ts';
import { entryGlyph } from '../log/rows.ts';
import type { Catalogue } from '../text/catalogue.ts';

/** A longer range is named by its indexes. */
const MOST_NAMED = 8;

/** Returns a name such as `x=7` if the entry holds a client's write. */
export function writeIn(entry: Entry | undefined, text: Catalogue): string | undefined {
  const op = opIn(entry);
  return isPlainWrite(op) ? commandName(text, op) : undefined;
}

/** True if `writeIn` can name the entry. */
export function holdsWrite(entry: Entry | undefined): boolean {
  return isPlainWrite(opIn(entry));
}

/** True for a write that a few letters name, such as `x=7` or `x+=7`. */
export function isPlainWrite(op: ClientOp | undefined): op is Extract<ClientOp, { readonly type: 'put' | 'append' }> {
  return op?.type === 'put' || op?.type === 'append';
}

function opIn(entry: Entry | undefined): ClientOp | undefined {
  return entry?.type === 'EntryNormal' && entry.data !== undefined ? decodeRequest(entry.data)?.op : undefined;
}

export function isNoOp(entry: Entry | undefined): boolean {
  return entry !== undefined && entryGlyph(entry) === 'empty';
}

/** Returns an empty list if the range is too long to name, or partly compacted. */
function entriesBetween({ log }: NodeView, from: Index, to: Index): readonly Entry[] {
  const length = to - from + 1;
  if (length > MOST_NAMED) return [];
  const entries = Array.from({ length }, (_, offset) => entryAt(log, from + offset));
  return entries.every((entry) => entry !== undefined) ? entries : [];
}

/** Names a no-op, a range with one write, or a pair of writes. Returns undefined for any other range of the node's log. */
export function rangeName(node: NodeView, from: Index, to: Index, text: Catalogue): string | undefined {
  const words = text.events.entryNames;
  const entries = entriesBetween(node, from, to);
  const noOp = entries.find(isNoOp);
  const [write, secondWrite] = entries.flatMap((entry) => writeIn(entry, text) ?? []);
  if (entries.length === 1) return noOp === undefined ? write : words.noOp(noOp.term);
  if (write === undefined) return undefined;
  if (secondWrite !== undefined) return entries.length === 2 ? words.pair(write, secondWrite) : undefined;
  return entries.length === 2 && noOp !== undefined ? words.withNoOp(write) : words.withOthers(write, entries.length - 1);
}

/** Says that the leader has committed a range of its log. */
export function committedText(frame: Frame, leader: NodeView, from: Index, to: Index, text: Catalogue): string {
  const { events } = text;
  const last = entryAt(leader.log, to);
  if (last !== undefined && isNoOp(last)) {
    if (from === to) return events.commitsNoOp(to, last.term);
    const write = from + 1 === to ? writeIn(entryAt(leader.log, from), text) : undefined;
    if (write !== undefined) return events.commitsWithNoOp(from, write);
  }
  const name = rangeName(leader, from, to, text);
  const isAmbiguous = name === undefined && rivalEntries(frame, leader, from, to).length > 0;
  return isAmbiguous ? events.commitsOwn(leader.id, from, to) : events.commits(from, to, name);
}

/** Returns the entries that other logs have in place of the leader's, within a range. */
export function rivalEntries({ nodes }: Frame, leader: NodeView, from: Index, to: Index): readonly Entry[] {
  const rivals: Entry[] = [];
  for (let index = Math.max(from, leader.log.snapshot.index + 1); index <= to; index += 1) {
    const ownTerm = entryAt(leader.log, index)?.term;
    const copies = nodes.flatMap(({ log }) => entryAt(log, index) ?? []);
    rivals.push(...copies.filter(({ term }) => term !== ownTerm));
  }
  return rivals;
}
