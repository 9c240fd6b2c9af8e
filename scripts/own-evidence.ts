/**
 * `npm run own-evidence -- correct [RUNS [PATTERN]]`: gives each correct test program many runs of stage 5, after the other stages.
 * `npm run own-evidence -- mutants [PATTERN]`: changes the reference program in one place at a time, and lists the mutants that pass.
 */
import { check, finish } from '#features/own-raft/core/check/check.ts';
import { CORRECT_PROGRAMS, native, REFERENCE } from '#features/own-raft/programs.testkit.ts';

/** An empty statement that may also stand before `else`. */
const REMOVED = 'if (false);';

/** Each match of a pattern gives one mutant. */
const OPERATORS: readonly (readonly [RegExp, string])[] = [
  [/ === /g, ' !== '],
  [/ !== /g, ' === '],
  [/ > /g, ' >= '],
  [/ >= /g, ' > '],
  [/ < /g, ' <= '],
  [/ <= /g, ' < '],
  [/ && /g, ' || '],
  [/ \|\| /g, ' && '],
  [/ [+-] 1\b/g, ''],
  [/(?<== )[01];/g, '2;'],
  [/\btrue\b/g, 'false'],
  [/\bfalse\b/g, 'true'],
  [/Math\.min/g, 'Math.max'],
  [/Math\.max/g, 'Math.min'],
  [/(?<=\bif \()/g, 'true || '],
  [/(?<=^ +)(?:this\.|if \().*;$/gm, REMOVED],
];

function* mutants(): Generator<{ readonly name: string; readonly source: string }> {
  for (const [pattern, replacement] of OPERATORS) {
    for (const { 0: found, index } of REFERENCE.matchAll(pattern)) {
      const source = REFERENCE.slice(0, index) + replacement + REFERENCE.slice(index + found.length);
      const line = REFERENCE.slice(0, index).split('\n').length;
      yield { name: `${line}: ${replacement === REMOVED ? `without ${found}` : source.split('\n')[line - 1]?.trim()}`, source };
    }
  }
}

/** Mutants run natively, so each loop gets a counter that ends it. */
function bounded(source: string): string {
  const guarded = source.replaceAll(/^( +(?:for|while) \(.*\) \{)$/gm, "$1 if (++turns > 1e7) throw new Error('endless loop');");
  return `let turns = 0; ${guarded}`;
}

function checkMutants(pattern: RegExp): void {
  let [count, survivors] = [0, 0];
  for (const { name, source } of mutants()) {
    if (!pattern.test(name)) continue;
    count += 1;
    if (finish(check(native(bounded(source)), { shrinks: false })).failure !== undefined) continue;
    survivors += 1;
    console.log(`survives  ${name}`);
  }
  console.log(`${count - survivors} of ${count} mutants fail the check.`);
}

function checkCorrect(runs: number, pattern: RegExp): void {
  for (const [name, source] of CORRECT_PROGRAMS.filter(([each]) => pattern.test(each))) {
    const early = finish(check(native(source), { stages: [1, 2, 3, 4] }));
    const { failure } = early.failure === undefined ? finish(check(native(source), { stages: [5], runs })) : early;
    console.log(failure === undefined ? `✓ ${name}` : `✗ ${name}: ${JSON.stringify(failure.verdict)}`);
    if (failure !== undefined) process.exitCode = 1;
  }
}

const [mode, first, second] = process.argv.slice(2);
if (mode === 'mutants') checkMutants(new RegExp(first ?? ''));
else if (mode === 'correct' && /^[1-9]\d*$/.test(first ?? '500')) checkCorrect(Number(first ?? 500), new RegExp(second ?? ''));
else {
  console.error('usage: npm run own-evidence -- correct [RUNS [PATTERN]] | mutants [PATTERN]');
  process.exitCode = 2;
}
