import { textWidth } from '../../drawing/text-width.ts';

/** Breaks a text into lines of at most `width` pixels: between words, and within a word only if it is wider than a line. */
export function wrapText(text: string, width: number, fontSize: number): readonly string[] {
  const fits = (line: string): boolean => textWidth(line.trim(), fontSize) <= width;
  const pieces = text.split(/(?<= )/).flatMap((word) => (fits(word) ? [word] : [...word]));
  const lines: string[] = [];
  let line = '';
  for (const piece of pieces) {
    if (line !== '' && !fits(line + piece)) {
      lines.push(line.trim());
      line = '';
    }
    line += piece;
  }
  return [...lines, line.trim()];
}
