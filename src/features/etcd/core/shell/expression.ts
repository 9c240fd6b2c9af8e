/** Regular expressions for grep, sed and awk, run by RE2. Every search is charged to the command line's budget. */
import { RE2JS, RE2JSException } from 're2js';
import type { Budget } from './budget.ts';
import { UsageError } from './options.ts';
import { SyntaxProblem } from './parse.ts';

const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };

/** Work for starting one search, and for compiling one character or instruction. */
const SEARCH_WORK = 40;
const COMPILE_WORK = 20;
/** Instructions of a short expression, which costs one unit of work for each character of text. */
const SHORT_PROGRAM = 8;

interface Dialect {
  readonly ignoresCase?: boolean;
  /** The first alternative wins, as in Perl, instead of the longest. */
  readonly isPerl?: boolean;
  /** A match must be a whole word or the whole line. */
  readonly whole?: 'word' | 'line' | undefined;
}

type Matcher = ReturnType<RE2JS['matcher']>;

export class Expression {
  private readonly compiled: RE2JS;
  private readonly budget: Budget;
  /** The group that holds the match: a whole word is matched together with its neighbours. */
  private readonly group: number;
  private readonly characterWork: number;
  /** A search can read to the end of the line and still return a short match, as `a|a.*b` does. */
  private readonly readsAhead: boolean;

  /** `source` is an extended expression. An invalid one ends the command line, like a syntax error. */
  constructor(source: string, budget: Budget, { ignoresCase = false, isPerl = false, whole }: Dialect = {}) {
    budget.spendWork(source.length * COMPILE_WORK);
    const inner = isPerl ? source : withWordEdges(source);
    const pattern = whole === 'line' ? `^(?:${inner})$` : whole === 'word' ? `(?:^|[^\\pL\\pN_])(${inner})(?:[^\\pL\\pN_]|$)` : inner;
    try {
      this.compiled = RE2JS.compile(pattern, (isPerl ? 0 : RE2JS.LONGEST_MATCH) | (ignoresCase ? RE2JS.CASE_INSENSITIVE : 0));
    } catch (error) {
      if (!(error instanceof RE2JSException)) throw error;
      throw new SyntaxProblem(`Invalid regular expression: ${source}`);
    }
    budget.spendWork(this.compiled.programSize() * COMPILE_WORK);
    this.budget = budget;
    this.group = whole === 'word' ? 1 : 0;
    this.characterWork = Math.ceil(this.compiled.programSize() / SHORT_PROGRAM);
    this.readsAhead = /[*+]|,\}/.test(source) && /\||\)[?*+{]/.test(source);
  }

  isIn(line: string): boolean {
    this.spendSearch(line.length);
    return this.compiled.matcher(line).find();
  }

  /** Every match that is not empty. */
  all(line: string): readonly string[] {
    return Array.from(this.matches(line), (matcher) => matcher.group(this.group) ?? '').filter((text) => text !== '');
  }

  /** Replaces as sed's `s` does: `&` in `text` is the match, and `\1` a group. Undefined if nothing matches. */
  replaced(line: string, text: string, isGlobal: boolean): string | undefined {
    let result: string | undefined;
    let end = 0;
    for (const matcher of this.matches(line)) {
      this.budget.spendWork(text.length);
      let size = result?.length ?? 0;
      const replacement = text.replace(/\\(.)|&/gs, (_, letter: string = '0') => {
        if (!/\d/.test(letter)) return ESCAPED[letter] ?? letter;
        if (Number(letter) > matcher.groupCount()) throw new UsageError(`invalid reference \\${letter} in the replacement`);
        const group = matcher.group(Number(letter)) ?? '';
        size += group.length;
        this.budget.expectRoom(size);
        return group;
      });
      result = (result ?? '') + line.slice(end, matcher.start()) + replacement;
      end = matcher.end();
      if (!isGlobal) break;
    }
    return result === undefined ? undefined : result + line.slice(end);
  }

  /** Yields the matcher at each match. As in POSIX, an empty match directly after a match does not count. */
  private *matches(line: string): Generator<Matcher> {
    const matcher = this.compiled.matcher(line);
    let previousEnd = -1;
    for (let from = 0; from <= line.length;) {
      this.spendSearch(from === 0 || this.readsAhead ? line.length - from : 0);
      if (!matcher.find(from)) return;
      const end = matcher.end(this.group);
      const isEmpty = matcher.start(this.group) === end;
      if (!isEmpty || end !== previousEnd) yield matcher;
      previousEnd = end;
      from = isEmpty ? end + ((line.codePointAt(end) ?? 0) > 0xffff ? 2 : 1) : end;
    }
  }

  private spendSearch(characters: number): void {
    this.budget.spendWork(SEARCH_WORK + characters * this.characterWork);
  }
}

/** RE2 has only `\b`, which equals `\<` before a word and `\>` after one. An edge that stands next to no word is refused. */
function withWordEdges(source: string): string {
  return source.replace(/\\./gs, (found, at: number) => {
    if (found !== '\\<' && found !== '\\>') return found;
    const isAtWord =
      found === '\\<'
        ? /^(\w|\\w|\(|\[[^^])/.test(source.slice(at + 2, at + 4))
        : /([\w\])}+?]|[^.]\*)$/.test(source.slice(Math.max(0, at - 2), at));
    if (!isAtWord) throw new UsageError(`${found} is supported only next to a word`);
    return '\\b';
  });
}

/** Converts a basic expression to an extended one: the backslash has the opposite meaning before `(){}+?|`. */
export function extended(basic: string): string {
  return basic.replace(/\\.|[(){}+?|]/gs, (found) => (found.length === 1 ? `\\${found}` : found.replace(/^\\([(){}+?|])/, '$1')));
}

/** An expression that matches exactly this text. */
export function literal(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
