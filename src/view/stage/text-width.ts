/** Upper estimates of text widths in pixels. They follow the bundled fonts, Inter SemiBold and JetBrains Mono. */

const CJK_FROM = '\u2e80';

function emOf(character: string): number {
  if (character >= CJK_FROM) return 1;
  if (" iIjl.,:;'’·|".includes(character)) return 0.3;
  if ('ftr()/!'.includes(character)) return 0.42;
  if ('mwMW%…→'.includes(character)) return 1.02;
  return /[a-z]/.test(character) ? 0.61 : /[0-9-]/.test(character) ? 0.66 : 0.76;
}

export function textWidth(text: string, fontSize: number): number {
  let em = 0;
  for (const character of text) em += emOf(character);
  return Math.ceil(em * fontSize);
}

/** For the monospaced font. */
export function codeWidth(text: string, fontSize: number): number {
  let em = 0;
  for (const character of text) em += character >= CJK_FROM ? 1.21 : 0.605;
  return Math.ceil(em * fontSize);
}

/** Cuts a text to a width, with an ellipsis. */
export function fitText(text: string, width: number, fontSize: number): string {
  if (textWidth(text, fontSize) <= width) return text;
  const letters = [...text];
  while (letters.length > 1 && textWidth(`${letters.join('')}…`, fontSize) > width) letters.pop();
  return `${letters.join('').trimEnd()}…`;
}
