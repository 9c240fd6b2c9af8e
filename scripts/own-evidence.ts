/**
 * `npm run own-evidence -- correct [RUNS [PATTERN]]`: gives each correct test program many runs of stage 5, after the other stages.
 * `npm run own-evidence -- mutants [PATTERN]`: changes the reference program in one place at a time, and lists the mutants that pass.
 * `npm run own-evidence -- snapshot-mutants [PATTERN]`: the same for the built-in program with snapshots, in all six stages.
 * `npm run own-evidence -- short-mutants [PATTERN]` and `short-snapshot-mutants [PATTERN]`: the same for programs that send short requests.
 * `npm run own-evidence -- changes [RUNS [PATTERN]]`: changes one condition of the paper's program at a time, and asks "Is it still correct?".
 * `npm run own-evidence -- snapshots [RUNS [PATTERN]]`: seeks each snapshot bug with five seeds, and gives each correct program many runs of stage 6.
 */
import { check, finish } from '#features/own-raft/core/check/check.ts';
import { SNAPSHOT_STAGE, STAGES, type Stage } from '#features/own-raft/core/check/stages.ts';
import { isUnsafe } from '#features/own-raft/core/check/trial.ts';
import { changeCheckOptions } from '#features/own-raft/core/paper/changes.ts';
import { PAPER_SOURCE, SNAPSHOT_SOURCE } from '#features/own-raft/core/paper/source.ts';
import { recordedFrames } from '#features/own-raft/core/recording.ts';
import { CORRECT_PROGRAMS, edited, native, REFERENCE, SAFE_PROGRAMS, SNAPSHOT_PROGRAMS } from '#features/own-raft/programs.testkit.ts';
import { SHORT_REQUESTS, SHORT_REQUESTS_WITH_SNAPSHOTS } from '#features/own-raft/short-requests.testkit.ts';
import { SNAPSHOT_BUGS } from '#features/own-raft/snapshot-bugs.testkit.ts';
import { handlerName } from '#view/step';

/** An empty statement that may also stand before `else`. */
const REMOVED = 'if (false);';

type Operator = readonly [RegExp, string];

/** Each match of a pattern gives one mutant. */
const COMPARISONS: readonly Operator[] = [
  [/ === /g, ' !== '],
  [/ !== /g, ' === '],
  [/ > /g, ' >= '],
  [/ >= /g, ' > '],
  [/ < /g, ' <= '],
  [/ <= /g, ' < '],
  [/ && /g, ' || '],
  [/ \|\| /g, ' && '],
];

const CONDITIONS: readonly Operator[] = [...COMPARISONS, [/(?<=\bif \()/g, 'true || '], [/(?<=\bif \()/g, 'false && ']];

const OPERATORS: readonly Operator[] = [
  ...COMPARISONS,
  [/ [+-] 1\b/g, ''],
  [/(?<== )[01];/g, '2;'],
  [/\btrue\b/g, 'false'],
  [/\bfalse\b/g, 'true'],
  [/Math\.min/g, 'Math.max'],
  [/Math\.max/g, 'Math.min'],
  [/(?<=leaderCommit, )index/g, 'this.lastIndex()'],
  [/(?<=\bif \()/g, 'true || '],
  [/(?<=^ +)(?:this\.|if \().*;$/gm, REMOVED],
];

function* mutants(original: string, operators: readonly Operator[]): Generator<{ readonly name: string; readonly source: string }> {
  for (const [pattern, replacement] of operators) {
    for (const { 0: found, index } of original.matchAll(pattern)) {
      const source = original.slice(0, index) + replacement + original.slice(index + found.length);
      const line = original.slice(0, index).split('\n').length;
      yield { name: `${line}: ${replacement === REMOVED ? `without ${found}` : source.split('\n')[line - 1]?.trim()}`, source };
    }
  }
}

/** Mutants run natively, so each loop gets a counter that ends it. */
function bounded(source: string): string {
  const guarded = source.replaceAll(/^( +(?:for|while) \(.*\) \{)$/gm, "$1 if (++turns > 1e7) throw new Error('endless loop');");
  return `let turns = 0; ${guarded}`;
}

function checkMutants(original: string, stages: readonly Stage[], pattern: RegExp): void {
  let [count, survivors] = [0, 0];
  for (const { name, source } of mutants(original, OPERATORS)) {
    if (!pattern.test(name)) continue;
    count += 1;
    if (finish(check(native(bounded(source)), { stages, shrinks: false, departures: 'stop' })).failure !== undefined) continue;
    survivors += 1;
    console.log(`survives  ${name}`);
  }
  console.log(`${count - survivors} of ${count} mutants fail the check.`);
}

function checkChanges(runs: number | undefined, pattern: RegExp): void {
  for (const { name, source } of mutants(PAPER_SOURCE, CONDITIONS)) {
    if (!pattern.test(name)) continue;
    const { faults } = finish(check(native(bounded(source)), { ...changeCheckOptions(''), runs, shrinks: false }));
    const isViolated = faults.some(({ verdict }) => isUnsafe(verdict));
    console.log(`${(isViolated ? 'unsafe' : (faults[0]?.verdict.rule ?? 'passes')).padEnd(16)}${name}`);
  }
}

function checkCorrect(runs: number, pattern: RegExp): void {
  for (const [name, source] of [...CORRECT_PROGRAMS, ...SAFE_PROGRAMS].filter(([each]) => pattern.test(each))) {
    const departures = SAFE_PROGRAMS.some(([each]) => each === name) ? 'warn' : 'stop';
    const early = finish(check(native(source), { stages: [1, 2, 3, 4], departures }));
    const { failure } = early.failure === undefined ? finish(check(native(source), { stages: [5], runs, departures })) : early;
    console.log(failure === undefined ? `✓ ${name}` : `✗ ${name}: ${JSON.stringify(failure.verdict)}`);
    if (failure !== undefined) process.exitCode = 1;
  }
}

function checkSnapshots(runs: number, pattern: RegExp): void {
  const options = { stages: [6], shrinks: false, departures: 'stop' } as const;
  const report = (isRight: boolean, text: string): void => {
    console.log(`${isRight ? '✓' : '✗'} ${text}`);
    if (!isRight) process.exitCode = 1;
  };
  for (const [name, rule, handler, ...edits] of SNAPSHOT_BUGS.filter(([each]) => pattern.test(each))) {
    const found = [1, 2, 3, 4, 5].map((seed) => {
      const { failure } = finish(check(native(edited(SNAPSHOT_SOURCE, ...edits)), { ...options, seed }));
      const call = failure && recordedFrames(failure.scenario)[failure.verdict.frame]?.handled?.at(-1);
      return call === undefined ? 'nothing' : `${failure?.verdict.rule} in ${handlerName(call)}`;
    });
    report(
      found.every((each) => each === `${rule} in ${handler}`),
      `${name}: ${[...new Set(found)].join(', ')}`,
    );
  }
  for (const [name, source] of SNAPSHOT_PROGRAMS.filter(([each]) => pattern.test(each))) {
    const { failure } = finish(check(native(source), { ...options, runs }));
    report(failure === undefined, `${name}: ${JSON.stringify(failure?.verdict) ?? 'passes'}`);
  }
}

const [mode, first, second] = process.argv.slice(2);
if (mode === 'mutants') checkMutants(REFERENCE, STAGES, new RegExp(first ?? ''));
else if (mode === 'snapshot-mutants') checkMutants(SNAPSHOT_SOURCE, [SNAPSHOT_STAGE, ...STAGES], new RegExp(first ?? ''));
else if (mode === 'short-mutants') checkMutants(SHORT_REQUESTS, STAGES, new RegExp(first ?? ''));
else if (mode === 'short-snapshot-mutants')
  checkMutants(SHORT_REQUESTS_WITH_SNAPSHOTS, [SNAPSHOT_STAGE, ...STAGES], new RegExp(first ?? ''));
else if (mode === 'changes' && /^[1-9]\d*$/.test(first ?? '1'))
  checkChanges(first === undefined ? undefined : Number(first), new RegExp(second ?? ''));
else if (mode === 'correct' && /^[1-9]\d*$/.test(first ?? '500')) checkCorrect(Number(first ?? 500), new RegExp(second ?? ''));
else if (mode === 'snapshots' && /^[1-9]\d*$/.test(first ?? '500')) checkSnapshots(Number(first ?? 500), new RegExp(second ?? ''));
else {
  console.error(
    'usage: npm run own-evidence -- correct [RUNS [PATTERN]] | [short-][snapshot-]mutants [PATTERN] | changes [RUNS [PATTERN]] | snapshots [RUNS [PATTERN]]',
  );
  process.exitCode = 2;
}
