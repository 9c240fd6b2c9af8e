/** The built-in program under the checker, and the changed rules. `FLOTILLA_OWN_RUNS=500` gives the full evidence. */
import { expect, test } from 'vitest';
import { RULE_CHANGES } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { parseLogs } from '#testkit/scenario/given/states';
import { edited, native } from '../../programs.testkit.ts';
import { type CheckOptions, check, finish } from '../check/check.ts';
import { changeCheckOptions, changedSource, PAPER_CLUSTER } from './changes.ts';
import { PAPER_PROGRAM } from './program.ts';
import { PAPER_SOURCE, SNAPSHOT_SOURCE } from './source.ts';

/** Runs of each of the five stages. */
const RUNS = Number(process.env.FLOTILLA_OWN_RUNS ?? 30) / 5;
const PATIENCE = 3_000_000;

test(
  'the built-in program passes all five stages, with the referee',
  () => {
    const { stages, failure } = finish(check(PAPER_PROGRAM, { cluster: PAPER_CLUSTER, runs: RUNS }));
    expect([failure?.verdict, stages.map(({ runs }) => runs)]).toEqual([undefined, Array(5).fill(RUNS)]);
  },
  PATIENCE,
);

test('its source is a valid program of its own, short enough to read', () => {
  expect(finish(check(native(PAPER_SOURCE), { runs: 1 })).failure).toBeUndefined();
  expect(PAPER_SOURCE).not.toMatch(/^import/m);
  expect(PAPER_SOURCE.split('\n').length).toBeLessThan(220);
});

test.each(RULE_CHANGES)('$id applies to the source', (change) => {
  expect(changedSource(change)).toBe(edited(change.snapshots ? SNAPSHOT_SOURCE : PAPER_SOURCE, ...change.edits));
});

test.each([
  ['commit-any-term', 'violation', 'leader-completeness'],
  ['longer-log-wins', 'violation', 'leader-completeness'],
  ['check-index-only', 'violation', 'log-matching'],
  ['vote-in-memory', 'violation', 'election-safety'],
  ['vote-for-any-log', 'violation', 'leader-completeness'],
  ['vote-twice', 'violation', 'election-safety'],
  ['always-truncate', 'violation', 'leader-completeness'],
  ['snapshot-discards-log', 'violation', 'leader-completeness'],
  ['unanimous-election', 'no-leader', ''],
  ['ignore-heartbeats', 'unsteady', ''],
])('%s is shown by a short first run: %s %s', (id, rule, field) => {
  const change = RULE_CHANGES.find((each) => each.id === id);
  const { stages, failure } = finish(
    check(native(changedSource(change)), { ...changeCheckOptions(id, undefined, change.snapshots), runs: RUNS }),
  );
  expect(change.outcome).toBe(rule === 'violation' ? 'unsafe' : 'stalls');
  expect([stages.map(({ runs }) => runs), failure?.verdict]).toMatchObject([[1], { rule, field }]);
  expect(failure?.verdict.frame).toBeLessThan(160);
  // The unchanged program survives the same run.
  expect(
    finish(check(PAPER_PROGRAM, { ...changeCheckOptions(id, undefined, change.snapshots), stages: [1], runs: 1 })).failure,
  ).toBeUndefined();
});

test.each(RULE_CHANGES.filter(({ outcome }) => outcome === 'harmless'))(
  '$id survives',
  (change) => {
    const { stages, failure } = finish(
      check(native(changedSource(change)), { ...changeCheckOptions(change.id, undefined, change.snapshots), runs: RUNS }),
    );
    expect([failure?.verdict, stages.length]).toEqual([undefined, change.snapshots ? 6 : 5]);
  },
  PATIENCE,
);

const askAbout = (edits: readonly (readonly [string, string])[], options: CheckOptions = {}) =>
  finish(check(native(edited(PAPER_SOURCE, ...edits)), { ...changeCheckOptions(''), shrinks: false, ...options }));

const OLD_REPLY = ["this.role !== 'leader' || args.term !== this.currentTerm", "this.role !== 'leader'"] as const;

test('a stall does not hide a violation, and both are reported', () => {
  const { failure, faults } = askAbout([['if (args.term < this.currentTerm) return { term: this.currentTerm, success: false };', '']]);
  expect([failure?.verdict.rule, faults.map(({ verdict }) => verdict.rule)]).toEqual(['violation', ['unsteady', 'violation']]);
});

test('an index outside the log does not end the search for a violation', () => {
  expect(askAbout([OLD_REPLY]).failure?.verdict.rule).toBe('violation');
});

test.each([
  [
    'trusts a reply of an earlier term',
    [OLD_REPLY, ['this.nextIndex[from] = args.prevLogIndex;', 'this.nextIndex[from] = Math.max(1, args.prevLogIndex);']],
  ],
  ['keeps matchIndex across elections', [['this.matchIndex[peer] = 0;', 'this.matchIndex[peer] ??= 0;']]],
  ['commits an entry of an earlier term', [[' && this.termAt(index) === this.currentTerm', '']]],
] as const)(
  'a program that %s is found unsafe by stage 3, with any of three seeds',
  (_name, edits) => {
    expect([1, 2, 3].map((seed) => askAbout(edits, { seed, stages: [3] }).failure?.verdict.rule)).toEqual(Array(3).fill('violation'));
  },
  PATIENCE,
);

const CONFLICT = 'index <= this.lastIndex() && this.termAt(index) !== entry.term';

test.each([
  ['truncates at every entry', [CONFLICT, 'true']],
  ['truncates at every entry that it has', [CONFLICT, 'index <= this.lastIndex()']],
  ['keeps a conflicting last entry', [CONFLICT, CONFLICT.replace('<=', '<')]],
  ['counts a vote of an earlier term', ["!== 'candidate' || args.term", "!== 'candidate' && args.term"]],
  ['trusts only replies of earlier terms', ["!== 'leader' || args.term !==", "!== 'leader' || args.term ==="]],
] as const)(
  'a program that %s is found unsafe by the default runs',
  (_name, edit) => {
    expect(askAbout([edit]).failure?.verdict.rule).toBe('violation');
  },
  PATIENCE,
);

test('a program that wins an election with half of the votes is found unsafe by stage 5, the first with clusters of even size', () => {
  expect(askAbout([['2 * count >', '2 * count >=']], { stages: [5] }).failure?.verdict.rule).toBe('violation');
});

const FIGURE_8 = '1: 1 2\n2: 1 2\n3: 1\n4: 1\n5: 1 3; down';

function askFrom(rows: string, source: string, runs: number) {
  const read = parseLogs(rows);
  const given = read.ok ? read.logs : expect.unreachable();
  return { given, ...finish(check(native(source), { ...changeCheckOptions('', given), runs })) };
}

test.each(['1: 1 1', '1: 1\n2: 1 2', '1: 1 3 3; commit 1; leader\n2: 1 2 2; down\n3: 1 3\n4: 1; term 3', FIGURE_8])(
  'the unchanged program passes all stages from the logs %j',
  (rows) => {
    const { failure, stages } = askFrom(rows, PAPER_SOURCE, sampleSize(6, 2));
    expect([failure?.verdict, stages.length]).toEqual([undefined, 5]);
  },
  PATIENCE,
);

test(
  'a violation that is found from given logs starts from them, also after it is shortened',
  () => {
    const { failure, given } = askFrom(FIGURE_8, edited(PAPER_SOURCE, [' && this.termAt(index) === this.currentTerm', '']), 40);
    expect(failure).toMatchObject({ verdict: { rule: 'violation' }, scenario: { cluster: { voters: 5, given } } });
  },
  PATIENCE,
);

test('a change that only stalls is also searched for a violation', () => {
  const { faults, safetyRuns } = askAbout([['args.lastLogIndex >= this.lastIndex()', 'args.lastLogIndex > this.lastIndex()']], { runs: 6 });
  expect([faults.map(({ verdict }) => verdict.rule), safetyRuns]).toEqual([['no-leader'], 18]);
});
