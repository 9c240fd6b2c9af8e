/**
 * Text that shows all that it holds: what comes from a link or a file must not pretend to be something else. Refused are the kinds, not a list:
 * control, format and surrogate characters, line ends, what fonts draw as nothing, and towers of accents. An emoji may have its colour and its joiners.
 */
const UNSEEN = '\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}\\p{Default_Ignorable_Code_Point}\\u2800';
/** Accents on one letter, at most: no script needs more. */
const ACCENTS = 8;

/** Invisible characters that belong to an emoji: its colour, the joiner in 👩‍🏫, and the selector in a keycap. */
const EMOJI = [
  '\\p{Extended_Pictographic}\\ufe0f',
  '(?<=[\\p{Extended_Pictographic}\\p{Emoji_Modifier}\\ufe0f])\\u200d(?=\\p{Extended_Pictographic})',
  '[0-9#*]\\ufe0f\\u20e3',
].join('|');

const PLAIN = new RegExp(`^(?:[^${UNSEEN}]|${EMOJI})*$`, 'u');
const NOT_PLAIN = new RegExp(`(${EMOJI})|[${UNSEEN}]+`, 'gu');
const TOWER = new RegExp(`(\\p{M}{${ACCENTS}})\\p{M}+`, 'gu');

export function isPlain(text: string): boolean {
  return PLAIN.test(text) && text.search(TOWER) < 0;
}

/** The same text without what cannot be seen. */
export function plainOf(text: string, instead = ''): string {
  return text.replace(NOT_PLAIN, (_all, emoji: string | undefined) => emoji ?? instead).replace(TOWER, '$1');
}
