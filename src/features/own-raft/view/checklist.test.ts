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
  expect(problems.map(({ title }) => title)).toEqual(['Node 1 has no election timer', 'The cluster makes no progress']);
  expect(problems[0].rule).toContain("this.env.setTimer('election', 150, 300)");
  expect(problems[1].rule).toMatch(/The likely cause is that node 1 has no election timer\.$/);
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
