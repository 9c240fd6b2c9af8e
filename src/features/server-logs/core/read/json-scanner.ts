/**
 * Finds the log entries in JSON of any shape and size, piece by piece. An entry is the innermost array element (or the top-level value)
 * that holds a message. It inherits the values that precede it in the enclosing objects, such as the labels of a Loki stream.
 */
import { endOfString, unescaped, wholeWords } from './json-text.ts';
import { holdsRecord, isMessageKey, type Pair } from './pairs.ts';

interface Container {
  readonly isArray: boolean;
  /** The dotted path from the nearest array element. */
  readonly path: string;
  /** Index of its first pair. */
  readonly start: number;
  readonly line: number;
  /** In an object, the key whose value comes next. */
  key: string | undefined;
  /** In an array, the elements that are not containers. */
  readonly scalars: string[];
  hasEntries: boolean;
}

const MAX_DEPTH = 64;
const MAX_PAIRS = 500;
const MAX_TOKEN = 1_048_576;
const LITERAL = /[\w.+-]+/y;
/** Ruby and Fluent Bit write `=>` for the colon. */
const SEPARATORS = ' \t\r,:=>';

export class JsonScanner {
  readonly #onEntry: (pairs: readonly Pair[], line: number) => void;
  readonly #stack: Container[] = [];
  readonly #pairs: Pair[] = [];
  /** A token that the previous piece left unfinished. */
  #rest = '';
  /** Line breaks passed so far. */
  lines = 0;
  /** The pairs of a top-level value that held no entry. */
  unused: readonly Pair[] = [];

  constructor(onEntry: (pairs: readonly Pair[], line: number) => void) {
    this.#onEntry = onEntry;
  }

  /** Returns the index in `piece` at which the JSON ends or becomes invalid, or -1 if it continues. */
  feed(piece: string, from = 0): number {
    const carried = this.#rest.length;
    const text = carried === 0 ? piece : this.#rest + piece.slice(from);
    const stop = (at: number): number => {
      this.end();
      return carried === 0 ? at : Math.max(from, at - carried + from);
    };
    this.#rest = '';
    let lineEnd = -1;
    for (let at = carried === 0 ? from : 0; at < text.length;) {
      const char = text.charAt(at);
      if (char === '"') {
        const end = endOfString(text, at + 1);
        if (lineEnd < at) lineEnd = (text.indexOf('\n', at) + 1 || text.length + 1) - 1;
        if (end >= lineEnd) {
          this.#rest = text.slice(at, lineEnd);
          return lineEnd < text.length || this.#rest.length > MAX_TOKEN ? stop(lineEnd) : -1;
        }
        this.#scalar(unescaped(text.slice(at + 1, end)));
        at = end + 1;
      } else if (char === '{' || char === '[') {
        if (this.#stack.length === MAX_DEPTH) return stop(at);
        this.#open(char === '[');
        at += 1;
      } else if (char === '}' || char === ']') {
        this.#close();
        at += 1;
        if (this.#stack.length === 0) return stop(at);
      } else if (char === '\n' || SEPARATORS.includes(char)) {
        if (char === '\n') this.lines += 1;
        at += 1;
      } else {
        LITERAL.lastIndex = at;
        const literal = LITERAL.exec(text)?.[0];
        if (literal === undefined || literal.length > 40) return stop(at);
        if (at + literal.length === text.length) this.#rest = literal;
        else if (/^(?:-?\d|true$|false$|null$)/.test(literal)) this.#scalar(literal === 'null' ? '' : literal);
        else return stop(at);
        at += literal.length;
      }
    }
    return -1;
  }

  /** Closes whatever is still open. Of a truncated value, only a message is kept. */
  end(): void {
    const key = this.#stack.at(-1)?.key;
    if (this.#rest.startsWith('"') && key !== undefined && isMessageKey(key)) this.#scalar(wholeWords(unescaped(this.#rest.slice(1))));
    this.#rest = '';
    while (this.#stack.length > 0) this.#close();
  }

  #scalar(value: string): void {
    const parent = this.#stack.at(-1);
    if (parent === undefined) return;
    if (parent.isArray) parent.scalars.push(value);
    else if (parent.key === undefined) parent.key = value;
    else {
      if (this.#pairs.length < 2 * MAX_PAIRS) this.#pairs.push([joined(parent.path, parent.key), value]);
      parent.key = undefined;
    }
  }

  #open(isArray: boolean): void {
    const parent = this.#stack.at(-1);
    const path = parent === undefined || parent.isArray ? '' : joined(parent.path, parent.key ?? '');
    if (parent !== undefined) parent.key = undefined;
    this.#stack.push({ isArray, path, start: this.#pairs.length, line: this.lines, key: undefined, scalars: [], hasEntries: false });
  }

  #close(): void {
    const closed = this.#stack.pop();
    if (closed === undefined) return;
    const parent = this.#stack.at(-1);
    const isElement = parent === undefined || parent.isArray;
    const pairs = this.#pairs;
    if (closed.isArray) this.#addScalars(closed, isElement);
    if (isElement && !closed.hasEntries) {
      const own = pairs.slice(closed.start);
      const [name, value] = own;
      // CloudWatch Logs Insights and OpenTelemetry write a field as `{"field": NAME, "value": VALUE}`.
      if (parent !== undefined && own.length === 2 && /^(?:field|key|name)$/.test(name?.[0] ?? '') && value?.[0].startsWith('value')) {
        pairs.splice(closed.start, 2, [name?.[1] ?? '', value[1]]);
        return;
      }
      closed.hasEntries = own.some(([key, text]) => isMessageKey(key) || holdsRecord(text));
      if (closed.hasEntries) this.#onEntry([...own, ...pairs.slice(0, closed.start)], closed.line);
      else if (parent === undefined) this.unused = own;
    }
    if (closed.hasEntries || (isElement && pairs.length > MAX_PAIRS)) pairs.length = closed.start;
    if (closed.hasEntries && parent !== undefined) parent.hasEntries = true;
  }

  /** An array of scalars is a list of log lines, a row without column names, or the value of one field. */
  #addScalars(array: Container, isElement: boolean): void {
    const { scalars, path, line } = array;
    const records = scalars.filter(holdsRecord);
    if (records.length > 1) {
      for (const record of scalars) this.#onEntry([['message', record], ...this.#pairs], line);
      array.hasEntries = true;
    } else if (isElement) {
      const message = records[0] ?? (/^\d{19}$/.test(scalars[0] ?? '') ? scalars[1] : undefined);
      for (const value of scalars.slice(0, MAX_PAIRS)) this.#pairs.push([value === message ? 'message' : '', value]);
    } else if (scalars.length > 0) {
      // The journal writes a message with control characters, such as colors, as an array of bytes.
      const isBytes = path === 'MESSAGE' && scalars.length > 1;
      this.#pairs.push([path, isBytes ? scalars.map((byte) => String.fromCharCode(Number(byte))).join('') : scalars.join(',')]);
    }
  }
}

const joined = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`);
