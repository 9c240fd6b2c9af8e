/** The one node that an event has changed. */
import type { Entry } from '#raft';
import { entryAt, type Frame, type NodeView } from '#sim';

export interface NodeChange {
  readonly frame: Frame;
  readonly before: NodeView;
  readonly after: NodeView;
}

export function isLeader({ health, state }: NodeView): boolean {
  return health === 'up' && state === 'StateLeader';
}

export function hasWon({ before, after }: NodeChange): boolean {
  return isLeader(after) && !(isLeader(before) && before.term === after.term);
}

/** Returns true if the node has started an election because it received TimeoutNow. */
export function takesHandover({ frame: { event }, before, after }: NodeChange): boolean {
  return event.type === 'deliver' && event.flight.message.type === 'MsgTimeoutNow' && after.term > before.term && after.vote === after.id;
}

export type EntryContent = Pick<Entry, 'index' | 'term' | 'data'>;

/** The index and the term are not enough: two leaders of one term make different entries with both. */
export function isSameEntry(entry: EntryContent | undefined, { index, term, data }: EntryContent): boolean {
  if (entry?.index !== index || entry.term !== term) return false;
  const [ours = [], theirs = []] = [entry.data, data];
  return ours === theirs || (ours.length === theirs.length && ours.every((byte, position) => byte === theirs[position]));
}

/** Returns false for an entry that a snapshot has replaced. */
export function hasEntry({ log }: NodeView, entry: EntryContent): boolean {
  return isSameEntry(entryAt(log, entry.index), entry);
}
