/** Lets shortcuts work on keyboard layouts without Latin letters. */

/** Signs of the US layout, without and with Shift, on keys that hold letters in other scripts. */
const US_SIGNS: Readonly<Record<string, string>> = {
  BracketLeft: '[{',
  BracketRight: ']}',
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
  Minus: '-_',
  Equal: '=+',
};

/** The key's own value, except for a letter of a non-Latin script: then the character at that position of the US layout (`л` is `k`). */
export function latinKey({ key, code, shiftKey }: Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>): string {
  if (!/^[\p{L}\p{M}]+$/u.test(key) || /\p{Script=Latin}/u.test(key)) return key;
  return /^Key([A-Z])$/.exec(code)?.[1]?.toLowerCase() ?? US_SIGNS[code]?.[Number(shiftKey)] ?? key;
}
