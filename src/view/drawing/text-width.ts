/** Estimates of text widths in pixels, for layouts that are computed without a DOM. They follow the bundled fonts, Inter and JetBrains Mono. */

const CJK_FROM = '\u2e80';

/** The width of a letter as a fraction of the font size, for layouts that count letters. */
const LETTER_EM = {
  /** The monospaced font. */
  code: 0.6,
  /** The monospaced font with the tighter spacing of a log's commands, and of its indexes. */
  command: 7 / 12,
  index: 6.5 / 12,
  /** Enough for a label in either font. */
  label: 0.625,
  /** Also enough for bold digits. */
  wide: 8 / 12,
} as const;

type Lettering = keyof typeof LETTER_EM;

/** Counts the letters of a text. A Chinese character counts as two. */
export function lettersOf(text: string): number {
  let letters = 0;
  for (const character of text) letters += character >= CJK_FROM ? 2 : 1;
  return letters;
}

export function letterWidth(lettering: Lettering, fontSize: number): number {
  return LETTER_EM[lettering] * fontSize;
}

/** Returns the room for a label in either font. */
export function labelWidth(text: string, fontSize: number): number {
  return lettersOf(text) * letterWidth('label', fontSize);
}

/** Returns the likely width in the proportional font. The text may be wider. */
export function averageWidth(text: string, fontSize: number): number {
  let em = 0;
  for (const character of text) em += character > '~' ? 1 : 0.56;
  return em * fontSize;
}

function emOf(character: string): number {
  if (character >= CJK_FROM) return 1;
  if (" iIjl.,:;'’·|".includes(character)) return 0.3;
  if ('ftr()/!'.includes(character)) return 0.42;
  if ('mwMW%…→'.includes(character)) return 1.02;
  return /[a-z]/.test(character) ? 0.61 : /[0-9-]/.test(character) ? 0.66 : 0.76;
}

/** Returns an upper estimate for the proportional font, in semibold. */
export function textWidth(text: string, fontSize: number): number {
  let em = 0;
  for (const character of text) em += emOf(character);
  return Math.ceil(em * fontSize);
}

/** Returns an upper estimate for the monospaced font. */
export function codeWidth(text: string, fontSize: number): number {
  let em = 0;
  for (const character of text) em += character >= CJK_FROM ? 1.21 : 0.605;
  return Math.ceil(em * fontSize);
}

/** Cuts a text to a width, with an ellipsis. */
export function fitText(text: string, width: number, fontSize: number, measure: typeof textWidth = textWidth): string {
  if (measure(text, fontSize) <= width) return text;
  const letters = [...text];
  while (letters.length > 1 && measure(`${letters.join('')}…`, fontSize) > width) letters.pop();
  return `${letters.join('').trimEnd()}…`;
}
