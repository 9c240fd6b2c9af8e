/** JSON strings, including those that were truncated. */

/** Returns the index of the closing quote of the string whose content begins at `from`, or the text's length if there is none. */
export function endOfString(text: string, from: number): number {
  for (let quote = text.indexOf('"', from); quote >= 0; quote = text.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (quote - backslashes > from && text.charCodeAt(quote - backslashes - 1) === 92) backslashes += 1;
    if (backslashes % 2 === 0) return quote;
  }
  return text.length;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };

/** Decodes the content of a JSON or Go string. */
export function unescaped(content: string): string {
  if (!content.includes('\\')) return content;
  try {
    return JSON.parse(`"${content}"`) as string;
  } catch {
    // Truncated within an escape, or not JSON: decode as much as possible.
  }
  return content.replace(/\\(?:u([0-9a-fA-F]{4})|x([0-9a-fA-F]{2})|(.))/g, (_, long?: string, short?: string, letter = '') => {
    const hex = long ?? short;
    return hex === undefined ? (ESCAPES[letter] ?? letter) : String.fromCharCode(Number.parseInt(hex, 16));
  });
}

/** Drops the last word of a truncated message, since `term 71` may have become `term 7`. */
export const wholeWords = (truncated: string): string => truncated.slice(0, Math.max(0, truncated.lastIndexOf(' ')));
