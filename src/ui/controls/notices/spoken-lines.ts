/** Joins lines for a live region. A screen reader does not pause at a line break, so a line without punctuation gets a full stop. */
export function spokenLines(lines: readonly string[]): string {
  const stop = lines.some((line) => /\p{sc=Han}/u.test(line)) ? '。' : '.';
  return lines.map((line, at) => (at < lines.length - 1 && isOpen(line) ? line + stop : line)).join('\n');
}

/** Returns the lines that were not among the earlier ones. Of a line that has only gained further sentences, it returns those. */
export function newLines(lines: readonly string[], earlier: readonly string[]): readonly string[] {
  return lines.flatMap((line) => {
    const beginning = earlier.find((each) => each === line || (!isOpen(each) && line.startsWith(each)));
    return line.slice(beginning?.length).trim() || [];
  });
}

/** Returns true if a line does not end with punctuation. */
function isOpen(line: string): boolean {
  return line !== '' && !/[.!?:;…。！？：；][”’")）]*\s*$/.test(line);
}
