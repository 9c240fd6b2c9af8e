/** Lines that a console, a mail program or a chat broke into several. */

const MIN_WIDTH = 40;
const MAX_WIDTH = 500;
const SHAPE_LENGTH = 10;

/** How entries begin: with a time, a record, or the first line of a Go panic. */
const ENTRY_START =
  /^[>\s]{0,9}(?:\{ ?"[\w@]{1,40}" ?:|\[?(?:raft)?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:|\p{L}{3} [ \d]\d \d\d:\d\d:\d\d |panic: |goroutine \d)/u;

/** The beginning of a line with each run of letters and each digit replaced, so that lines with the same kind of prefix compare equal. */
const shapeOf = (line: string): string =>
  line
    .slice(0, 60)
    .replace(/\p{L}{1,60}/gu, 'a')
    .replace(/\d/g, '0')
    .slice(0, SHAPE_LENGTH);

const beginsEntry = (line: string, previous: string): boolean => ENTRY_START.test(line) || shapeOf(line) === shapeOf(previous);

/** The width at which the lines of this text were broken, or 0. Lines that were truncated have one width too, but no continuations. */
export function wrapWidth(head: string): number {
  const lines = head.split(/\r?\n/);
  const width = lines.reduce((most, { length }) => Math.max(most, length), 0);
  if (width < MIN_WIDTH || width > MAX_WIDTH) return 0;
  const full = lines.flatMap((line, i) => (line.length === width && i + 1 < lines.length ? [i] : []));
  const continued = full.filter((i) => lines[i + 1] !== '' && !beginsEntry(lines[i + 1] ?? '', lines[i] ?? ''));
  const isCommon = continued.length >= 2 && 2 * continued.length > full.length && 20 * full.length > lines.length;
  return isCommon ? width : 0;
}

/** Whether the text ends inside a JSON object. */
function isUnfinished(text: string): boolean {
  const start = text.search(/\{ ?\\?"/);
  if (start < 0) return false;
  let depth = 0;
  for (let i = start; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code === 123) depth += 1;
    else if (code === 125) depth -= 1;
  }
  return depth > 0;
}

/** Whether `line` continues the entry that `pieces` began. */
export function continues(pieces: readonly string[], line: string, width: number): boolean {
  const [first] = pieces;
  const last = pieces.at(-1);
  if (first === undefined || last === undefined || line === '') return false;
  // The runtime continues its parts itself.
  if (width === 0)
    return (
      first.includes('{') &&
      !ENTRY_START.test(line) &&
      isUnfinished(pieces.join('')) &&
      !beginsEntry(line, first) &&
      !/ std(?:out|err) P /.test(first)
    );
  if (last.length < width - 1) return false;
  // A wrapper's fields may themselves look like the beginning of an entry, but not like the beginning of this one.
  if (isUnfinished(pieces.join(''))) return !line.startsWith(first.slice(0, SHAPE_LENGTH)) || !beginsEntry(line, first);
  return !beginsEntry(line, first);
}
