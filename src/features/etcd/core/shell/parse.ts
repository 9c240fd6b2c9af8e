/** Parses the shell: variables, $(…), $((…)), quotes, pipes, `&`, groups, `while`, `until`, `for`, `if`, and where output and input go. */
import type { Command, Part, Redirect, Script, Simple, Step, Word } from './script.ts';

/** The text cannot be read; the message says why. */
export class SyntaxProblem extends Error {
  /** Where, from 1; undefined: where the command stands. */
  readonly line: number | undefined;

  constructor(text: string, line?: number) {
    super(text);
    this.line = line;
  }
}

/** Words that end a list of commands. */
const CLOSING = ['do', 'done', 'then', 'elif', 'else', 'fi', '}'];
const MOST_NESTED = 50;

export function parseScript(text: string): Script {
  const parser = new Parser(text);
  const script = parser.script();
  parser.expectEnd();
  return script;
}

class Parser {
  private text: string;
  private at = 0;
  private depth: number;

  constructor(text: string, depth = 0) {
    this.text = text;
    this.depth = depth;
  }

  private get line(): number {
    return this.text.slice(0, this.at).split('\n').length;
  }

  expectEnd(): void {
    if (this.at < this.text.length) this.unexpected();
  }

  /** Commands up to a closing word, a closing parenthesis or the end. */
  script(): Script {
    if (++this.depth > MOST_NESTED) throw new SyntaxProblem('commands stand too deep within each other');
    const steps: Step[] = [];
    for (let when: Step['when'] = 'always'; ;) {
      this.skipBlank(true);
      if (this.isAtEnd()) {
        if (when !== 'always') this.unexpected();
        this.depth -= 1;
        return steps;
      }
      const isDenied = this.take('! ');
      this.skipBlank(false);
      steps.push({ when, isDenied, pipeline: this.pipeline() });
      if (/^&(?!&)/.test(this.text.slice(this.at, this.at + 2))) {
        this.at += 1;
        const body = steps.splice(steps.findLastIndex((step) => step.when === 'always'));
        steps.push({ when: 'always', isDenied: false, pipeline: [{ type: 'background', body, redirects: [] }] });
        when = 'always';
      } else when = this.joint();
    }
  }

  private isAtEnd(): boolean {
    return this.at >= this.text.length || this.text[this.at] === ')' || CLOSING.includes(this.peekName());
  }

  private joint(): Step['when'] {
    this.skipBlank(false);
    if (this.take('&&')) return 'success';
    if (this.take('||')) return 'failure';
    if (!this.take(';') && !this.take('\n') && !this.isAtEnd()) this.unexpected();
    return 'always';
  }

  private pipeline(): readonly Command[] {
    const commands = [this.command()];
    for (;;) {
      this.skipBlank(false);
      if (this.text.startsWith('||', this.at) || !this.take('|')) return commands;
      this.skipBlank(true);
      commands.push(this.command());
    }
  }

  private command(): Command {
    const name = this.peekName();
    const read = this.compound(name);
    if (read === undefined) return this.simple();
    this.at += name.length;
    const command = read();
    const redirects: Redirect[] = [];
    for (let redirect = this.redirect(); redirect !== undefined; redirect = this.redirect()) redirects.push(redirect);
    return { ...command, redirects };
  }

  /** Reads what stands behind the word that begins it; undefined: it begins none. */
  private compound(name: string) {
    switch (name) {
      case 'while':
      case 'until':
        return () => this.whileLoop(name === 'until');
      case 'for':
        return () => this.forLoop();
      case 'if':
        return () => this.condition();
      case '{':
      case '(':
        return () => this.group(name === '(');
      default:
        return undefined;
    }
  }

  private whileLoop(until: boolean) {
    const condition = this.script();
    this.expect('do');
    const body = this.script();
    this.expect('done');
    return { type: 'while', until, condition, body } as const;
  }

  private group(apart: boolean) {
    const body = this.script();
    this.expect(apart ? ')' : '}');
    return { type: 'group', apart, body } as const;
  }

  private forLoop() {
    this.skipBlank(false);
    const name = this.peekName();
    if (!/^[A-Za-z_]\w*$/.test(name)) this.unexpected();
    this.at += name.length;
    this.skipBlank(true);
    this.expect('in');
    const words: Word[] = [];
    for (let word = this.word(); word !== undefined; word = this.word()) words.push(word);
    this.joint();
    this.skipBlank(true);
    this.expect('do');
    const body = this.script();
    this.expect('done');
    return { type: 'for', name, words, body } as const;
  }

  private condition() {
    const condition = this.script();
    this.expect('then');
    const body = this.script();
    const otherwise = this.otherwise();
    return { type: 'if', condition, body, otherwise } as const;
  }

  /** Up to the `fi`; what begins with `elif` is a condition of its own. */
  private otherwise(): Script {
    if (this.peekName() === 'elif') {
      this.expect('elif');
      this.depth += 1;
      const command = { ...this.condition(), redirects: [] };
      this.depth -= 1;
      return [{ when: 'always', isDenied: false, pipeline: [command] }];
    }
    const script = this.elseBranch();
    this.expect('fi');
    return script;
  }

  private elseBranch(): Script {
    if (this.peekName() !== 'else') return [];
    this.expect('else');
    return this.script();
  }

  private simple(): Command {
    const { line } = this;
    const words: Word[] = [];
    const assignments: { name: string; value: Word }[] = [];
    const redirects: Redirect[] = [];
    for (;;) {
      const redirect = this.redirect();
      if (redirect !== undefined) {
        redirects.push(redirect);
        continue;
      }
      const name = /^([A-Za-z_]\w*)=/.exec(this.text.slice(this.at, this.at + 256))?.[1];
      if (name !== undefined && words.length === 0) {
        this.at += name.length + 1;
        assignments.push({ name, value: { parts: this.parts() } });
        continue;
      }
      const word = this.word();
      if (word === undefined) break;
      words.push(word);
    }
    if (words.length + assignments.length + redirects.length === 0) this.unexpected();
    return { type: 'simple', line, assignments, words, redirects } satisfies Simple & Command;
  }

  /** `>/dev/null`, `2>/dev/null`, `2>&1`, `>&2`, `</dev/null`, `<<<TEXT`, `<<END`. */
  private redirect(): Redirect | undefined {
    this.skipBlank(false);
    if (this.text.startsWith('&>', this.at)) {
      this.text = this.text.slice(0, this.at) + this.text.slice(this.at + 1).replace(/^>\s*\/dev\/null/, '$& 2>&1');
    }
    if (this.text[this.at] === '<') return { from: 'stdin', text: this.input() };
    const found = /^([12]?)>(?:&([12])|>?\s*([^\s;|&<>]*))/.exec(this.text.slice(this.at, this.at + 256));
    if (found === null) return undefined;
    const [all, from, stream, file] = found;
    if (stream === undefined && file !== '/dev/null') throw new SyntaxProblem('there are no files here: output can go to /dev/null only');
    this.at += all.length;
    return { from: from === '2' ? 'stderr' : 'stdout', to: stream === undefined ? 'nowhere' : stream === '2' ? 'stderr' : 'stdout' };
  }

  private input(): Word {
    if (this.take('<<<')) return { parts: [...(this.word()?.parts ?? []), { type: 'text', text: '\n' }] };
    if (this.take('<<')) return { parts: this.hereDocument() };
    this.take('<');
    this.skipBlank(false);
    if (!this.take('/dev/null')) throw new SyntaxProblem('there are no files here: input can come from /dev/null only');
    return { parts: [] };
  }

  /** The lines below this one, up to the one with the word that was given. In quotes that word keeps them as they are. */
  private hereDocument(): readonly Part[] {
    const [all, quote, end = ''] = /^\s*(['"]?)(\w+)\1/.exec(this.text.slice(this.at, this.at + 256)) ?? [''];
    if (end === '') this.unexpected();
    this.at += all.length;
    const line = this.text.indexOf('\n', this.at);
    const lines = line < 0 ? [] : this.text.slice(line + 1).split('\n');
    const last = lines.indexOf(end);
    const body = lines.slice(0, last < 0 ? lines.length : last).map((each) => `${each}\n`);
    if (line >= 0) this.text = [this.text.slice(0, line), ...(last < 0 ? [] : lines.slice(last + 1))].join('\n');
    return quote === '' ? new Parser(body.join(''), this.depth).quotedParts(undefined) : [{ type: 'text', text: body.join('') }];
  }

  /** Undefined: no word stands here. */
  private word(): Word | undefined {
    this.skipBlank(false);
    const start = this.at;
    const parts = this.parts();
    return this.at === start ? undefined : { parts };
  }

  private parts(): readonly Part[] {
    const parts: Part[] = [];
    while (this.at < this.text.length) {
      const character = this.text[this.at] as string;
      if (/[\s;|&<>()]/.test(character)) break;
      if (this.take('\\\n')) continue;
      this.at += 1;
      if (character === "'") parts.push({ type: 'text', text: this.until("'") });
      else if (character === '"') parts.push(...this.quotedParts('"'));
      else if (character === '`') parts.push(this.backquoted(false));
      else if (character === '$') parts.push(this.expansion(false));
      else if (character === '\\') parts.push({ type: 'text', text: this.text[this.at++] ?? '' });
      else parts.push({ type: 'text', text: character });
    }
    return parts;
  }

  /** What stands in double quotes, or up to the end of the text. */
  private quotedParts(end: '"' | undefined): readonly Part[] {
    // Also if nothing stands between the quotes, there is a word.
    const parts: Part[] = [{ type: 'text', text: '' }];
    for (;;) {
      if (this.take('\\\n')) continue;
      const character = this.text[this.at++];
      if (character === end) return parts;
      if (character === undefined) throw new SyntaxProblem('Syntax error: Unterminated quoted string', this.line);
      if (character === '$') parts.push(this.expansion(true));
      else if (character === '`') parts.push(this.backquoted(true));
      else if (character === '\\' && /["\\$`]/.test(this.text[this.at] ?? ''))
        parts.push({ type: 'text', text: this.text[this.at++] as string });
      else parts.push({ type: 'text', text: character });
    }
  }

  private backquoted(quoted: boolean): Part {
    return { type: 'output', script: parseScript(this.until('`')), quoted };
  }

  /** What stands behind a `$`. */
  private expansion(quoted: boolean): Part {
    if (this.take('((')) return { type: 'sum', text: this.until('))') };
    if (this.take('(')) {
      const script = this.script();
      this.expect(')');
      return { type: 'output', script, quoted };
    }
    const variable = /^(?:([A-Za-z_]\w*|\?)|\{([A-Za-z_]\w*)(?::-([^}]*))?\})/;
    const [all, plain, braced, fallback] = variable.exec(this.text.slice(this.at, this.at + 256)) ?? [''];
    this.at += all.length;
    const name = plain ?? braced;
    const next = name === undefined ? this.text[this.at] : undefined;
    // biome-ignore lint/suspicious/noTemplateCurlyInString: shell syntax.
    if (next === '{') throw new SyntaxProblem('only ${NAME} and ${NAME:-TEXT} are supported here', this.line);
    if (next === '!') throw new SyntaxProblem('$! is not supported here', this.line);
    if (name === undefined) return { type: 'text', text: '$' };
    return { type: 'variable', name, quoted, ...(fallback === undefined ? {} : { fallback }) };
  }

  private until(end: string): string {
    const at = this.text.indexOf(end, this.at);
    const problem = end === '))' ? "Missing '))'" : 'Unterminated quoted string';
    if (at < 0) throw new SyntaxProblem(`Syntax error: ${problem}`, this.line);
    const text = this.text.slice(this.at, at);
    this.at = at + end.length;
    return text;
  }

  private skipBlank(lines: boolean): void {
    const blank = lines ? /(?:\s|\\\n|#[^\n]*)*/y : /(?:[^\S\n]|\\\n|#[^\n]*)*/y;
    blank.lastIndex = this.at;
    this.at += blank.exec(this.text)?.[0].length ?? 0;
  }

  private peekName(): string {
    return /^(?:[A-Za-z_]\w*(?=[\s;)]|$)|\{(?=\s)|\}|[()])/.exec(this.text.slice(this.at, this.at + 256))?.[0] ?? '';
  }

  private take(text: string): boolean {
    if (!this.text.startsWith(text, this.at)) return false;
    this.at += text.length;
    return true;
  }

  private expect(word: string): void {
    if (this.peekName() !== word) this.unexpected(word);
    this.at += word.length;
  }

  /** `expected`: the word that should have stood here. */
  private unexpected(expected?: string): never {
    const [found] = /^(?:&&|\|\||;;|[;&|()<>]|[^\s;&|()<>]+)/.exec(this.text.slice(this.at, this.at + 40)) ?? [];
    const hint = expected === undefined ? '' : ` (expecting "${expected}")`;
    throw new SyntaxProblem(`Syntax error: ${found === undefined ? 'end of file' : `"${found}"`} unexpected${hint}`, this.line);
  }
}
