/** Joins lines for a live region. A screen reader does not pause at a line break, so a line without punctuation gets a full stop. */
export function spokenLines(lines: readonly string[]): string {
  const stop = lines.some((line) => /\p{sc=Han}/u.test(line)) ? '。' : '.';
  const isOpen = (line: string): boolean => line !== '' && !/[.!?:;…。！？：；][”’")）]*\s*$/.test(line);
  return lines.map((line, at) => (at < lines.length - 1 && isOpen(line) ? line + stop : line)).join('\n');
}
