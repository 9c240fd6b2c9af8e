/** `$((…))`: whole numbers, with the operators of C and parentheses. */
import { SyntaxProblem } from './parse.ts';

type Operator = (a: number, b: number) => number;

/** Those that bind least first. */
const LEVELS: readonly Readonly<Record<string, Operator>>[] = [
  { '||': (a, b) => Number(a !== 0 || b !== 0) },
  { '&&': (a, b) => Number(a !== 0 && b !== 0) },
  { '==': (a, b) => Number(a === b), '!=': (a, b) => Number(a !== b) },
  { '<': (a, b) => Number(a < b), '<=': (a, b) => Number(a <= b), '>': (a, b) => Number(a > b), '>=': (a, b) => Number(a >= b) },
  { '+': (a, b) => a + b, '-': (a, b) => a - b },
  { '*': (a, b) => a * b, '/': (a, b) => Math.trunc(a / b), '%': (a, b) => a % b },
];

/** Parentheses and signs inside each other. */
const MAX_NESTING = 256;

export function evaluate(text: string): number {
  const tokens = text.match(/\d+|[|&=!<>]+|[^\s\d]/g) ?? [];
  const refuse = (why: string) => new SyntaxProblem(`arithmetic expression: ${why}: "${text}"`);
  let at = 0;
  const level = (depth: number): number => {
    const operators = LEVELS[depth];
    if (operators === undefined) return factor();
    let value = level(depth + 1);
    for (let operate = operators[tokens[at] ?? '']; operate !== undefined; operate = operators[tokens[at] ?? '']) {
      at += 1;
      value = operate(value, level(depth + 1));
      if (!Number.isFinite(value)) throw refuse('division by zero');
    }
    return value;
  };
  let nesting = 0;
  const factor = (): number => {
    if (++nesting > MAX_NESTING) throw refuse('nested too deeply');
    const value = primary();
    nesting -= 1;
    return value;
  };
  const primary = (): number => {
    const token = tokens[at++] ?? '';
    if (token === '-') return -factor();
    if (token === '!') return Number(factor() === 0);
    if (/^\d+$/.test(token)) return Number(token);
    if (token !== '(') throw refuse('expecting primary');
    const value = level(0);
    if (tokens[at++] !== ')') throw refuse("expecting ')'");
    return value;
  };
  const value = tokens.length === 0 ? 0 : level(0);
  if (at < tokens.length) throw refuse('expecting EOF');
  return value;
}
