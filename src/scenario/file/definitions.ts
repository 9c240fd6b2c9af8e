/** Reads the steps `let` and `measure`, and keeps the names that they define. */
import type { Frame } from '#sim';
import { parseNumber } from '../condition/expression.ts';
import { EXPRESSION_WORDS, ExpressionTrouble } from '../condition/names.ts';
import { expressionError, type WhoIs } from './expect.ts';
import { EXPERIMENT_LIMITS } from './experiment-limits.ts';
import { LineReader, type NodeRef } from './line.ts';
import { FileTrouble } from './problem.ts';

/** A numeric expression. */
interface Quantity {
  readonly value: (frame: Frame, who: WhoIs) => number;
  /** The value is a sum or a difference of times, so its unit is the millisecond. */
  readonly isTime: boolean;
  /** The names from `let` that the expression reads. */
  readonly uses: readonly string[];
  /** The names that it subtracts, directly or through other names. A measurement begins once they are defined. */
  readonly starts: readonly string[];
}

export type Definition =
  | { readonly type: 'let'; readonly name: string; readonly node: NodeRef }
  | { readonly type: 'let-number' | 'measure'; readonly name: string; readonly quantity: Quantity };

/** The first columns of an experiment's CSV file. */
const COLUMNS = ['variant', 'seed'];

export class Definitions {
  readonly names = Object.assign(new Set<string>(), { numbers: new Set<string>(), literals: new Set<string>() });
  readonly #times = new Set(['time']);
  readonly #starts = new Map<string, readonly string[]>();
  readonly #measures = new Set<string>();

  /** `text` is the rest of the line after the keyword, and starts at column `at`. */
  read(keyword: 'let' | 'measure', text: string, at: number): Definition {
    const split = text.indexOf('=') + 1 || text.length;
    const head = new LineReader(text.slice(0, split), at, this.names);
    const nameAt = head.peek()?.at ?? at;
    const name = head.newName();
    head.word('=');
    const value = text.slice(split).trimStart();
    const valueAt = at + text.length - value.length;
    if (keyword === 'measure') {
      this.#addMeasure(name, nameAt);
      return { type: 'measure', name, quantity: this.#quantity(value, valueAt) };
    }
    const node = this.#node(value, valueAt);
    this.names.literals[node?.type === 'id' ? 'add' : 'delete'](name);
    if (node !== undefined) {
      this.#define(name, false, false);
      return { type: 'let', name, node };
    }
    if ([...EXPRESSION_WORDS.names, ...EXPRESSION_WORDS.functions, 'nodes', 'and', 'or', 'not'].includes(name))
      throw new FileTrouble('bad-name', nameAt, name);
    const quantity = this.#quantity(value, valueAt);
    this.#define(name, true, quantity.isTime);
    this.#starts.set(name, quantity.starts);
    return { type: 'let-number', name, quantity };
  }

  #define(name: string, isNumber: boolean, isTime: boolean): void {
    this.names.add(name);
    this.names.numbers[isNumber ? 'add' : 'delete'](name);
    this.#times[isTime || name === 'time' ? 'add' : 'delete'](name);
  }

  #addMeasure(name: string, at: number): void {
    if (COLUMNS.includes(name)) throw new FileTrouble('bad-name', at, name);
    if (this.#measures.has(name)) throw new FileTrouble('twice', at, name);
    if (this.#measures.size >= EXPERIMENT_LIMITS.measures) throw new FileTrouble('too-many-measures', at, `${EXPERIMENT_LIMITS.measures}`);
    this.#measures.add(name);
  }

  /** Returns undefined if the text is not a node, but may be an expression. */
  #node(text: string, at: number): NodeRef | undefined {
    if (this.names.numbers.has(text)) return undefined;
    try {
      const reader = new LineReader(text, at, this.names);
      const node = reader.node();
      reader.end();
      return node;
    } catch (error) {
      if (!(error instanceof FileTrouble) || error.more.meant === 'follower' || /^(?:follower\(|next\(|$)/.test(text)) throw error;
      return undefined;
    }
  }

  #quantity(text: string, at: number): Quantity {
    try {
      const { value, nodes } = parseNumber(text, this.names);
      const words = text.match(/(?<![.\w"])[a-z]\w*/g) ?? [];
      const subtracted = [...text.matchAll(/-[\s(]*([a-z]\w*)/g)].map(([, word = '']) => word).filter((word) => this.names.has(word));
      return {
        starts: [...new Set([...subtracted, ...words.flatMap((word) => this.#starts.get(word) ?? [])])],
        value: (frame, who) => {
          // Resolving a node that does not exist is an error.
          for (const id of nodes) who({ type: 'id', id });
          const exact = Number(value(frame, (name) => who({ type: 'name', name, asNumber: true })));
          // Rounding removes the binary error of differences such as 312.4 - 150.1, and adding 0 removes a negative zero.
          return Number(exact.toFixed(9)) + 0;
        },
        isTime: !text.includes('*') && words.some((word) => this.#times.has(word)),
        uses: words.filter((word) => this.names.has(word)),
      };
    } catch (error) {
      throw error instanceof ExpressionTrouble ? expressionError(error.problem, at, [...this.names]) : error;
    }
  }
}
