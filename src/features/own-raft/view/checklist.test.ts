import { expect, test } from 'vitest';
import { EN } from '#view/text';
import { check, finish } from '../core/check/check.ts';
import { recordedFrames } from '../core/recording.ts';
import SKELETON from '../programs/skeleton-ts.txt?raw';
import { native, REFERENCE } from '../programs.testkit.ts';
import { OWN_EN } from '../text/en.ts';
import { problemsOf, problemText, reachedText, stageState, verdictsOf } from './checklist.ts';

const TEXT = { ...EN, own: OWN_EN };
const reportOf = (source) => finish(check(native(source), { shrinks: false, stages: [1], runs: 1 }));

test('the skeleton’s problems begin with their cause, and name no rule by its id', () => {
  const report = reportOf(SKELETON);
  const problems = problemsOf(report).map(({ verdict, scenario }) => problemText(TEXT, verdict, recordedFrames(scenario).at(-1), false));
  expect(problems.map(({ title }) => title)).toEqual(['Node 1 is left without an election timer', 'The cluster makes no progress']);
  expect(problems[0].rule).toContain("this.env.setTimer('election', 150, 300)");
  expect(problems[1].rule).toMatch(/The likely cause is that node 1 is left without an election timer\.$/);
  expect(verdictsOf(TEXT, report)).toEqual(['Safe and live: failed.', 'Follows Figure 2: failed.']);
  expect(report.stages.map(stageState)).toEqual(['failed']);
});

test('a correct program has no problem', () => {
  const report = reportOf(REFERENCE);
  expect(problemsOf(report)).toEqual([]);
  expect(verdictsOf(TEXT, report)).toEqual(['Safe and live: passed.', 'Follows Figure 2: passed.']);
});

test('a harmless departure fails only the second verdict', () => {
  const stage = { passed: false, isSafeAndLive: true, departures: ['keep-timer'] };
  expect(stageState(stage)).toBe('departs');
  expect(verdictsOf(TEXT, { stages: [stage], faults: [] })).toEqual(['Safe and live: passed.', 'Follows Figure 2: failed.']);
});

test.each([
  [[false], undefined],
  [[true, false], 'Stage 1 has passed. Next is stage 2.'],
  [[true, true, false, true], 'The first 2 stages have passed. Next is stage 3.'],
  [[true, true, true, true, true], undefined],
  [[true, true, true, true, true, true], undefined],
])('a check with the stages %j says how far it came', (outcomes, expected) => {
  const stages = outcomes.map((passed, index) => ({ stage: index + 1, passed }));
  expect(reachedText(TEXT, { stages })).toBe(expected);
});

test.each([
  ['', /^Node \d starts no election when its timer fires$/],
  ["this.currentTerm++; this.role = 'candidate'; this.votedFor = this.env.id;", /^Node \d does not set its election timer again$/],
])('the advice moves on once the first timer is set, and onTimer is {%s}', (body, title) => {
  const source = SKELETON.replace('// Begin here: ', '').replace('onTimer(name: string): void {}', `onTimer(name: string): void {${body}}`);
  const { verdict, scenario } = problemsOf(reportOf(source)).find((problem) => problem.verdict.rule === 'election-timer');
  expect(problemText(TEXT, verdict, recordedFrames(scenario).at(-1), false).title).toMatch(title);
});

test.each([
  ['undefined', 'found x=1, expected undefined'],
  ['[1,2,2,"put","x","1"]', 'found [1,1,1,"put","x","1"], expected [1,2,2,"put","x","1"]'],
])('a write is printed as in the picture, unless that hides its difference from %s', (expected, values) => {
  const verdict = { rule: 'apply-committed', node: 1, frame: 9, field: 'apply(1, command)', found: '[1,1,1,"put","x","1"]', expected };
  expect(problemText(TEXT, verdict, { nodes: [] }, false).values).toContain(values);
});
