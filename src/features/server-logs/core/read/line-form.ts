/** Compiles the format with which a user describes the lines of their lab. */

const LONGEST = 300;
const PARTS: Readonly<Record<string, string>> = {
  time: '.{1,40}?',
  member: String.raw`[A-Za-z]{0,9}\d{1,4}`,
  term: String.raw`\d{1,9}`,
  text: '.*',
};
const ANY_WORD = String.raw`\S{1,40}?`;

/**
 * Compiles a template such as `{time} [server {member}, term {term}, {role}] {text}`, or a regular expression with the same named groups.
 * Text outside braces is literal, and an unknown name such as `{role}` matches any word. Returns undefined if the format is too long or
 * invalid, repeats a name, or lacks `member` or `text`.
 */
export function lineForm(written: string): RegExp | undefined {
  const form = written.trim();
  if (form.length > LONGEST) return undefined;
  const isExpression = form.includes('(?<');
  try {
    const made = new RegExp(
      isExpression
        ? form
        : `^${form
            .split(/(\{[a-z]{1,20}\})/)
            .map(partOf)
            .join('')}$`,
    );
    return made.source.includes('(?<member>') && made.source.includes('(?<text>') ? made : undefined;
  } catch {
    return undefined;
  }
}

/** Converts one piece of a template to a pattern. Pieces at odd indexes are names in braces, and the others are literal text. */
function partOf(piece: string, i: number): string {
  if (i % 2 === 0) return piece.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&').replace(/ {1,99}/g, ' {1,20}');
  const name = piece.slice(1, -1);
  return `(?<${name}>${Object.hasOwn(PARTS, name) ? PARTS[name] : ANY_WORD})`;
}
