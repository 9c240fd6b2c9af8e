/** The stage for snapshots. `npm run own-evidence -- snapshots` gives it more seeds and runs. */
import { expect, test } from 'vitest';
import { decodeLink, encodeLink, runScenario } from '#scenario';
import { sampleSize } from '#testkit/sample';
import { handlerName } from '#view/step';
import { edited, native, REFERENCE, SNAPSHOT_PROGRAMS } from '../../programs.testkit.ts';
import { SHORT_REQUESTS_WITH_SNAPSHOTS } from '../../short-requests.testkit.ts';
import { SNAPSHOT_BUGS } from '../../snapshot-bugs.testkit.ts';
import { SNAPSHOT_SOURCE } from '../paper/source.ts';
import { recordedFrames } from '../recording.ts';
import { check, finish, subjectOf } from './check.ts';
import { SITUATIONS } from './situations.ts';
import { DEFAULT_RUNS, stageRun } from './stages.ts';

const withBug = (rule) => edited(SNAPSHOT_SOURCE, ...SNAPSHOT_BUGS.find(([, each]) => each === rule).slice(3));
const reportOf = (source, options = {}) => finish(check(native(source), { stages: [6], shrinks: false, departures: 'stop', ...options }));

test.each(SNAPSHOT_PROGRAMS)('no false alarm: %s', (_name, source) => {
  expect(reportOf(source, { runs: sampleSize(13, 4) }).failure?.verdict).toBeUndefined();
});

test.each(SNAPSHOT_PROGRAMS)('no false alarm in the scripted situations: %s', (_name, source) => {
  const subject = subjectOf(native(source), { stages: [6], departures: 'stop' });
  const failures = SITUATIONS.flatMap((_, at) => stageRun(subject, 6, 1, DEFAULT_RUNS[6] - 1 - at).trial.failure ?? []);
  expect(failures).toEqual([]);
});

test('a snapshot of an earlier term is reported by its index, and not by entries that the log does not show', () => {
  expect(reportOf(withBug('stale-request')).failure.verdict.field).toBe('snapshot.index');
});

test('a snapshot with the wrong term fails even if departures are allowed, in a short run', () => {
  const { verdict, retry } = reportOf(withBug('snapshot-last-entry'), { shrinks: true, departures: 'warn' }).failure;
  expect(verdict).toMatchObject({ rule: 'snapshot-last-entry', field: 'snapshot.term', isBreach: true });
  expect(retry.steps).toBeLessThanOrEqual(50);
});

test.each(SNAPSHOT_BUGS)('a program that %s fails %s in %s', (_name, rule, handler, ...edits) => {
  const { verdict, scenario } = reportOf(edited(SNAPSHOT_SOURCE, ...edits)).failure;
  expect([verdict.rule, handlerName(recordedFrames(scenario)[verdict.frame].handled.at(-1))]).toEqual([rule, handler]);
});

test('the link of a failure plays the same frames without the program', async () => {
  const source = withBug('snapshot-rollback');
  const { scenario, retry } = reportOf(source).failure;
  const linked = decodeLink(await encodeLink({ scenario, step: 0 }, () => undefined), () => undefined).value.scenario;
  expect(recordedFrames(linked).at(-1).hash).toBe(runScenario(scenario, retry.steps, { program: native(source) }).last.hash);
});

test.each([
  ['has no snapshots', REFERENCE, { text: 'TypeError: the class has no method onSnapshot' }],
  ['invents data', edited(SNAPSHOT_SOURCE, ['(index), data }', "(index), data: 'mine' }"]), { field: 'snapshot.data' }],
  [
    'gives its snapshot another term',
    edited(SNAPSHOT_SOURCE, ['term: this.termAt(index), data', 'term: 99, data']),
    { field: 'snapshot.term', found: '99' },
  ],
])('a program that %s is told so', (_name, source, problem) => {
  expect(recordedFrames(reportOf(source).failure.scenario).at(-1).handled.at(-1).problem).toMatchObject(problem);
});

test('the other stages do not read a field named snapshot', () => {
  const source = edited(REFERENCE, ['this.lastApplied = 0;', "this.lastApplied = 0; this.snapshot = 'mine';"]);
  expect(reportOf(source, { stages: [4], runs: 1 })).toEqual(reportOf(REFERENCE, { stages: [4], runs: 1 }));
});

// biome-ignore format: a table.
test.each([
  ['append-args', ['prevLogTerm: this.termAt(prevLogIndex)', 'prevLogTerm: prevLogIndex === this.snapshot?.index ? this.currentTerm : this.termAt(prevLogIndex)']],
  ['match-index', ['this.saveSnapshot({ index,', "if (this.role === 'leader') for (const peer of this.env.peers) this.nextIndex[peer] = 1 + (this.matchIndex[peer] = Math.max(this.matchIndex[peer], index)); this.saveSnapshot({ index,"]],
])('a departure from %s is the likely cause of endless rejections', (rule, edit) => {
  const { verdict } = reportOf(edited(SHORT_REQUESTS_WITH_SNAPSHOTS, edit), { departures: 'warn' }).failure;
  expect(verdict.cause.rule).toBe(rule);
});
