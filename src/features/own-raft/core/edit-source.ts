/** Derives one program's source from another's. */

/** A checkout may have Windows line ends. */
function withLineFeeds(source: string): string {
  return source.replaceAll('\r\n', '\n');
}

/** Replaces each `[old, new]` pair. Throws unless the old text occurs exactly once. */
export function edited(source: string, ...edits: readonly (readonly [string, string])[]): string {
  return edits.reduce((text, [old, replacement]) => {
    const parts = text.split(withLineFeeds(old));
    if (parts.length !== 2) throw new Error(`The program must contain this text exactly once: ${old}`);
    return parts.join(withLineFeeds(replacement));
  }, withLineFeeds(source));
}
