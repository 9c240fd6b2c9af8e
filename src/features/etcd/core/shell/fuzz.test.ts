/** Seeded fuzzing of the shell. FUZZ_RUNS and FUZZ_SEED make a longer or a different run. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseScript, SyntaxProblem } from './parse.ts';
import { typed } from './typed.testkit.ts';

const RUN = { numRuns: Number(process.env.FUZZ_RUNS ?? 500), seed: Number(process.env.FUZZ_SEED ?? process.env.FLOTILLA_SEED ?? 1) };

const SIGNS = [
  ...' \n\t;|&<>(){}\'"`\\$#!=*',
  '&&',
  '||',
  '$(',
  '$((',
  '))',
  '${',
  ':-',
  '<<',
  '<<<',
  '<<E\n',
  '\nE\n',
  '2>&1',
  '>/dev/null',
];
const WORDS = 'if then elif else fi for in do done while until break exit exec read export a a=1 $a 0 -1 -n -e 北 😀 constructor'.split(
  ' ',
);
const PROGRAMS = 'echo printf seq grep sed awk tr cut head tail sort uniq wc base64 xargs test sh'.split(' ');
const LINES = [
  'for i in $(seq 3); do echo "$i" $((i * (2 + 1))); done | grep -n -A1 -w 2',
  'if [ -z "$a" ]; then echo `echo a`; elif false; then :; else exit 3; fi',
  "cat <<E | sed -E 's/(a|b)*/[\\1&]/g;2d'\na $a\nE\n",
  "while read a b; do (printf '%03d %s' 1 $b) 2>&1; done | xargs -I{} sh -c 'echo {}'",
  "awk -F, '/a/{print $1, NR}' | tr a-c A-C | cut -c1-2 | base64 -w4 | tail -n +1",
];

const token = fc.oneof(
  fc.constantFrom(...SIGNS),
  fc.constantFrom(...WORDS, ...PROGRAMS).map((word) => `${word} `),
  fc.string({ unit: 'binary', maxLength: 2 }),
);
const tokens = fc.array(token, { maxLength: 16 }).map((all) => all.join(''));
const mutated = fc
  .tuple(fc.constantFrom(...LINES), fc.array(fc.tuple(fc.nat(90), fc.nat(3), token), { maxLength: 3 }))
  .map(([line, edits]) => edits.reduce((text, [at, cut, added]) => text.slice(0, at) + added + text.slice(at + cut), line));
const repeated = fc
  .tuple(tokens, fc.array(token, { minLength: 1, maxLength: 3 }))
  .map(([start, unit]) => (start + unit.join('').repeat(1_000)).slice(0, 4_096));

function problemOf(line: string): unknown {
  try {
    parseScript(line);
    return undefined;
  } catch (error) {
    return error instanceof SyntaxProblem && error.message !== '' ? undefined : error;
  }
}

test('the parser reads any text or reports a syntax error', async () => {
  await fc.assert(
    fc.property(fc.oneof(tokens, mutated, repeated), (line) => {
      expect(problemOf(line)).toBeUndefined();
    }),
    RUN,
  );
});

test('any line runs without an exception, and twice with the same result', async () => {
  const result = (line: string) => {
    const job = typed(line);
    return [job.exit, job.stdout.take(), job.stderr.take()];
  };
  await fc.assert(
    fc.property(fc.oneof(tokens, mutated), (line) => {
      expect(result(line)).toEqual(result(line));
    }),
    RUN,
  );
});

test.each([
  ['parentheses in a sum', `echo $((${'('.repeat(4_000)}1))`, 'nested too deeply'],
  ['elif', `if :; then :; ${'elif :; then :; '.repeat(200)}fi`, 'too deep'],
  ['here documents', 'cat <<E\n$('.repeat(400), 'too deep'],
])('deep nesting is refused: %s', (_, line, message) => {
  expect(typed(line).stderr.take()).toContain(message);
});
