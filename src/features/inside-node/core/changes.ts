/** The contents of a membership entry. */
import { type ConfChangeSingle, decodeConfChange, type Entry } from '#raft';

/** Returns undefined for any other entry, and no changes for one that leaves a joint configuration. */
export function changesIn(entry: Entry): readonly ConfChangeSingle[] | undefined {
  return decodeConfChange(entry)?.changes;
}
