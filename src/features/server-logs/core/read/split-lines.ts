/** Joins the parts into which Docker and the container runtimes split a long line. */
import { endOfString } from './json-text.ts';

const DOCKER = '{"log":"';
const MAX_LENGTH = 32_768;
const MAX_WRITERS = 300;

export class SplitLines {
  /** The parts so far, by the prefix of their lines. */
  readonly #parts = new Map<string, string>();
  /** Docker ends whole lines with a line break; shippers that copy its form often do not. */
  #hasLineBreaks = false;

  /** Returns the whole line in the wrapper of its last part, or undefined if more parts follow. */
  join(text: string): string | undefined {
    if (text.startsWith(DOCKER)) {
      const end = endOfString(text, DOCKER.length);
      const content = text.slice(DOCKER.length, end);
      const isWhole = content.endsWith('\\n') || end === text.length;
      this.#hasLineBreaks ||= content.endsWith('\\n');
      const isPart = !isWhole && (this.#hasLineBreaks || (content.startsWith('{') && !content.endsWith('}')));
      return this.#add('', text, DOCKER.length, isPart ? content : undefined);
    }
    const found = text.startsWith('{') || !text.includes(' std') ? null : / std(?:out|err) ([PF]) /.exec(text);
    if (found === null) return text;
    const start = found.index + found[0].length;
    const writer = text.slice(0, Math.max(0, text.lastIndexOf(' ', found.index - 1)));
    return this.#add(writer, text, start, found[1] === 'P' ? text.slice(start) : undefined);
  }

  #add(writer: string, text: string, start: number, part: string | undefined): string | undefined {
    const before = this.#parts.get(writer) ?? '';
    if (part === undefined) return this.#parts.delete(writer) ? text.slice(0, start) + before + text.slice(start) : text;
    if (this.#parts.size === MAX_WRITERS) this.#parts.clear();
    this.#parts.set(writer, (before + part).slice(0, MAX_LENGTH));
    return undefined;
  }
}
