/**
 * Reads the JSON lines of etcd's logger zap, `{"level":"info","ts":"…","msg":"…",…}`, even if their end is truncated.
 *
 * The code compares character codes: 34 is a quotation mark, and 123 and 125 are the braces.
 */

import { endOfString, unescaped, wholeWords } from './json-text.ts';
import type { OpenLine } from './open-line.ts';
import { copyOf } from './values.ts';

/** The fields of a line, which are parsed on demand. */
export interface Fields {
  /** Returns a value as text, even a number. Returns undefined if the field is absent or truncated. */
  text(name: string): string | undefined;
  /** Returns the items of a list of strings. */
  list(name: string): readonly string[];
}

/** Returns the message and notes the time and the level. Returns undefined unless the text has zap's own key order and spacing. */
export function zapMessage(line: OpenLine, text: string): string | undefined {
  const { stamp } = line;
  const time = text.indexOf('"', 10) + 2;
  const from = text.indexOf('"msg":"', time);
  if (from < 0 || !text.startsWith('"ts":', time) || text.charCodeAt(from + 7) === 123) return undefined;
  const isText = text.charCodeAt(time + 5) === 34;
  if (isText ? stamp.read(text, time + 6) : stamp.readUnix(text, time + 5)) line.take(stamp);
  // The first letter tells `warn`, `error`, `fatal` and `panic` apart. `dpanic` does not end a production build.
  const letter = text.charCodeAt(10);
  line.isFatal = letter === 102 || letter === 112;
  line.level = letter === 119 ? 'warning' : letter === 101 || (letter === 100 && text.charCodeAt(11) === 112) ? 'error' : undefined;
  line.isCut = text.charCodeAt(text.length - 1) !== 125 && !isClosed(text);
  const end = endOfString(text, from + 7);
  line.fieldsStart = end;
  return end < text.length ? text.slice(from + 7, end) : wholeWords(text.slice(from + 7));
}

/** Returns whether the text has a closing brace outside its strings. */
function isClosed(text: string): boolean {
  for (let i = 0; i < text.length; i++) {
    if (text.charCodeAt(i) === 125) return true;
    if (text.charCodeAt(i) === 34) i = endOfString(text, i + 1);
  }
  return false;
}

const MEMBER_ID = /"local-member-id":"([1-9a-f][\da-f]{0,15})"/;

/** Returns the writer's ID. It skips the ID `0`, which etcd logs while it starts. */
export const memberIdIn = (text: string): string | undefined => MEMBER_ID.exec(text)?.[1];

/** Finds fields by a plain search. Quotes within a value are escaped, so `"name":` matches only a key. */
export function fieldsOf(text: string): Fields {
  const valueAt = (name: string) => {
    const from = text.indexOf(`"${name}":`);
    return from < 0 ? -1 : from + name.length + 3;
  };
  return {
    text(name) {
      const from = valueAt(name);
      if (from < 0) return undefined;
      if (text.charCodeAt(from) !== 34) return /^[\w.+-]+(?=[,}])/.exec(text.slice(from, from + 40))?.[0];
      const end = endOfString(text, from + 1);
      // In a cut record that another one follows, the next quotation mark opens a key of that record.
      return end === text.length || /\w/.test(text.charAt(end + 1)) ? undefined : copyOf(unescaped(text.slice(from + 1, end)));
    },
    list(name) {
      const from = valueAt(name);
      const end = text.indexOf(']', from);
      if (from < 0 || end < 0) return [];
      return text
        .slice(from + 1, end)
        .split(',')
        .map((each) => copyOf(each.slice(1, -1)));
    },
  };
}
