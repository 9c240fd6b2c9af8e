import { describe, expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { loadRunOptions, runScenario } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { BUGS } from '../../bugs.testkit.ts';
import { edited, native, REFERENCE } from '../../programs.testkit.ts';
import { SNAPSHOT_BUGS } from '../../snapshot-bugs.testkit.ts';
import { RULE_SOURCES } from '../referee/rules.ts';
import { type CheckFailure, type CheckOptions, check, finish, type RunsAhead } from './check.ts';

function failureOf(source: string, options: CheckOptions = {}): CheckFailure | undefined {
  return finish(check(native(source), { departures: 'stop', ...options })).failure;
}

function withBug(name: string): string {
  const [, , ...edits] = BUGS.find(([each]) => each === name) ?? expect.unreachable(name);
  return edited(REFERENCE, ...edits);
}

/** Only stage 5 shows these bugs, so the stages before it would only take time. */
const LATE_BUGS = ['commits up to its own last entry', 'takes half for a majority', 'never wins alone'];
const stagesFor = (name: string) => (LATE_BUGS.includes(name) ? ([5] as const) : undefined);

/** The bugs whose runs are shortened, with the most steps that may remain. Their rules are checked with those runs. */
const SHORTENED = [
  ['commits an entry of an earlier term', 25],
  ['always truncates', 20],
  ['puts off its heartbeat at each command', 30],
  ['never decrements nextIndex', 70],
  ['commits up to its own last entry', 100],
] as const;

test('the reference program passes every stage', () => {
  // The runs outside the sample are counted, but not made.
  const made = sampleSize(Number.POSITIVE_INFINITY, 6);
  const ahead: RunsAhead = { take: (_stage, number) => (number < made ? undefined : { events: 0, departures: [] }), skip: () => undefined };
  const { stages, failure } = finish(check(native(REFERENCE), {}, ahead));
  expect(failure?.verdict).toBeUndefined();
  expect(stages).toMatchObject([1, 2, 3, 4, 5].map((stage) => ({ stage, passed: true })));
  expect(stages.reduce((sum, { runs }) => sum + runs, 0)).toBe(300);
});

test('a program that never calls persist passes the stages before crashes', () => {
  const report = finish(check(native(REFERENCE.replaceAll('this.env.persist();', '')), { runs: 6, shrinks: false }));
  expect(report.failure?.verdict).toMatchObject({ stage: 4, rule: 'persist-vote' });
});

test('every rule has a planted bug', () => {
  expect([...BUGS, ...SNAPSHOT_BUGS].map(([, rule]) => rule)).toEqual(expect.arrayContaining(Object.keys(RULE_SOURCES)));
});

test.each(BUGS.filter(([name]) => !SHORTENED.some(([each]) => each === name)))('a program that %s fails %s', (name, rule, ...edits) => {
  // Only crashes show these, so the stages before them would only take time.
  const stages = /^(persist|restore|start-state)/.test(rule) ? ([4] as const) : stagesFor(name);
  expect(failureOf(edited(REFERENCE, ...edits), { shrinks: false, stages })?.verdict.rule).toBe(rule);
});

describe('the reported run', () => {
  test.each(SHORTENED)('of a program that %s breaks its rule within %i steps, and is recorded with the same frames', async (name, most) => {
    const source = withBug(name);
    const { verdict, scenario, retry } = failureOf(source, { stages: stagesFor(name) }) ?? expect.unreachable();
    expect(verdict.rule).toBe(BUGS.find(([each]) => each === name)?.[1]);
    expect(retry.steps).toBeLessThanOrEqual(most);
    const recorded = runScenario(scenario, retry.steps, await loadRunOptions(scenario, fetchProgram)).last;
    expect(recorded.hash).toBe(runScenario(scenario, retry.steps, { program: native(source) }).last.hash);
    expect(JSON.stringify(scenario)).not.toContain('lastApplied');
  });

  test('blames the call that did not reset the timer, and continues to the early election', () => {
    const { verdict, scenario, retry } = failureOf(withBug('does not reset its timer at a heartbeat')) ?? expect.unreachable();
    const { frames, last } = runScenario(scenario, retry.steps, { program: native(withBug('does not reset its timer at a heartbeat')) });
    expect([frames[verdict.frame]?.handled?.at(-1)?.input.type, last.handled?.at(-1)?.input.type]).toEqual(['appendEntries', 'timer']);
  });

  test('is tried first by the next check, and does not fail the fixed program', () => {
    const source = withBug('skips the log check for heartbeats');
    const { retry } = failureOf(source) ?? expect.unreachable();
    expect(finish(check(native(source), { retry, departures: 'stop' })).stages).toMatchObject([{ stage: 3, passed: false, runs: 1 }]);
    expect(failureOf(REFERENCE, { retry, runs: 1 })).toBeUndefined();
  });
});

test('without the referee, a bug fails by the safety property that it violates', () => {
  expect(failureOf(withBug('votes twice'), { hasReferee: false, shrinks: false })?.verdict).toMatchObject({
    rule: 'violation',
    field: 'election-safety',
  });
  expect(failureOf(withBug('starts nextIndex at 1'), { hasReferee: false, runs: 3 })).toBeUndefined();
});

test('state that outlives a start is reported as such, and not as a wrong rule', () => {
  const source = `let starts = 0; ${edited(REFERENCE, ["'election', 150, 300", "'election', 150 + (starts++ % 97), 300"])}`;
  expect(failureOf(source)?.verdict.rule).toBe('not-deterministic');
});

test('messages that multiply without end fail with one verdict and a short run', () => {
  const failure = failureOf(
    edited(REFERENCE, ['+ 1;\n      this.advanceCommitIndex();', '+ 1; this.advanceCommitIndex(); this.broadcast();']),
  );
  expect([failure?.verdict.rule, failure?.retry.steps]).toEqual(['too-busy', 300]);
});
