import { decodeSplit } from '#node';
import { entryAt, lastIndexOf, type NodeView } from '#sim';

/** Returns the key of the first split that is in a replica's log and not applied yet. */
export function pendingSplit({ log, applied }: NodeView): string | undefined {
  for (let index = applied + 1; index <= lastIndexOf(log); index += 1) {
    const split = decodeSplit(entryAt(log, index)?.data);
    if (split !== undefined) return split.key;
  }
  return undefined;
}
