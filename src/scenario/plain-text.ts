/**
 * Text that shows all that it holds: what comes from a link or a file must not pretend to be something else. Refused are the kinds, not a list:
 * control, format and surrogate characters, line ends, what fonts draw as nothing, and towers of accents. Such a character is accepted
 * where an emoji or a script's spelling needs it.
 */
const UNSEEN = '\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}\\p{Default_Ignorable_Code_Point}\\u2800';
/** Accents on one letter, at most: no script needs more. */
const ACCENTS = 8;

/** Invisible characters that belong to an emoji: its style, the joiner in 👩‍🏫, the selector in a keycap, and the tags of Wales's flag. */
const EMOJI = [
  '\\p{Extended_Pictographic}[\\ufe0e\\ufe0f]',
  '(?<=[\\p{Extended_Pictographic}\\p{Emoji_Modifier}\\ufe0f])\\u200d(?=\\p{Extended_Pictographic})',
  '[0-9#*]\\ufe0f\\u20e3',
  '\\u{1f3f4}[\\u{e0030}-\\u{e0039}\\u{e0061}-\\u{e007a}]{3,7}\\u{e007f}',
];

const scripts = (...names: readonly string[]): string => `[${names.map((name) => `\\p{scx=${name}}`).join('')}]`;
/** A visible character of a script in which letters join or form conjuncts. Latin, Greek and Cyrillic words gain nothing by a joiner. */
const JOINING = `(?![${UNSEEN}${scripts('Latin', 'Greek', 'Cyrillic', 'Han', 'Common').slice(1)})[\\p{L}\\p{M}\\p{Nd}]`;
const RIGHT_TO_LEFT = `(?![${UNSEEN}])${scripts('Arabic', 'Hebrew', 'Syriac', 'Thaana', 'Nko', 'Adlam')}`;
const WITHOUT_SPACES = scripts('Thai', 'Lao', 'Khmer', 'Myanmar', 'Tibetan');

/** Format characters that are part of ordinary spelling, each directly after a character of a script that uses it. */
const SPELLING = [
  `(?<=${JOINING})[\\u200c\\u200d]`,
  `(?<=${RIGHT_TO_LEFT})[\\u200e\\u200f\\u061c]`,
  `(?<=${WITHOUT_SPACES})\\u200b`,
  '(?<=\\p{sc=Han})[\\ufe00-\\ufe0f\\u{e0100}-\\u{e01ef}]',
  '(?<=[\\u1820-\\u18aa])[\\u180b-\\u180f]',
  // Signs before a number, which are format characters but visible.
  '[\\u0600-\\u0605\\u06dd\\u070f\\u08e2]',
];

const ALLOWED = [...EMOJI, ...SPELLING].join('|');
const NOT_PLAIN = new RegExp(`(${ALLOWED})|[${UNSEEN}]+`, 'gu');
const ANY_UNSEEN = new RegExp(`[${UNSEEN}]`, 'u');
const TOWER = new RegExp(`(\\p{M}{${ACCENTS}})(\\p{M}+)`, 'gu');

export function isPlain(text: string): boolean {
  return firstHiddenCharacter(text) === undefined;
}

/** Returns the code point of a character that makes the text not plain, such as `U+0009`; undefined if the text is plain. */
export function firstHiddenCharacter(text: string): string | undefined {
  const codePoint = (firstUnseen(text) ?? text.matchAll(TOWER).next().value?.[2])?.codePointAt(0);
  return codePoint === undefined ? undefined : `U+${codePoint.toString(16).toUpperCase().padStart(4, '0')}`;
}

function firstUnseen(text: string): string | undefined {
  if (!ANY_UNSEEN.test(text)) return undefined;
  for (const [match, allowed] of text.matchAll(NOT_PLAIN)) if (allowed === undefined) return match;
  return undefined;
}

/** The same text without what cannot be seen. */
export function plainOf(text: string, instead = ''): string {
  if (isPlain(text)) return text;
  const plain = text.replace(NOT_PLAIN, (_all, allowed: string | undefined) => allowed ?? instead).replace(TOWER, '$1');
  // Removing an accent can take away the character that made a joiner acceptable.
  return plain === text ? plain : plainOf(plain);
}
