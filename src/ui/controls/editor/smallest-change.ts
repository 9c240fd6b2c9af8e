/** Turns a new text into one edit, so that the cursor and the scroll position survive a change from outside the editor. */

interface TextChange {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** Returns the edit that leaves the common prefix and suffix alone, or undefined if the texts are equal. */
export function smallestChange(before: string, after: string): TextChange | undefined {
  if (before === after) return undefined;
  const shorter = Math.min(before.length, after.length);
  let prefix = 0;
  while (prefix < shorter && before[prefix] === after[prefix]) prefix += 1;
  let suffix = 0;
  while (suffix < shorter - prefix && before[before.length - 1 - suffix] === after[after.length - 1 - suffix]) suffix += 1;
  return { from: prefix, to: before.length - suffix, insert: after.slice(prefix, after.length - suffix) };
}
