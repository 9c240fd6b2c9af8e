/** A condition looks where its subject is. */
import { describe, expect, test } from 'vitest';
import { experimentOf } from '../experiment/experiment.testkit.ts';
import { readScenarioFile } from '../file/read.ts';
import { runScenarioFile } from '../file/run.ts';
import { breakpointTest } from './breakpoint.ts';
import { firstViolatedRegion } from './regions.ts';

const fileOf = (steps) =>
  `scenario: s\nseed: 3\ncluster:\n  voters: 6\n  regions: a on 1 2 3 | m on 4 5 6\nsteps:\n  wait 1s\n  ${steps.split('; ').join('\n  ')}\n`;

function run(steps) {
  const result = runScenarioFile(readScenarioFile(fileOf(steps)).file);
  expect(result.trouble).toBeUndefined();
  return result;
}

const verdicts = (steps) => run(steps).expectations.map(({ ok }) => ok);

describe('a violation in the second region', () => {
  const each = (step) => [4, 5, 6].map((node) => step.replace('N', node)).join('; ');
  const lost = `${each('lying-disk N on')}; put x = 1 at 4; wait 200ms; ${each('crash N')}; ${each('restart N')}; wait 2s`;

  test.each(['wait', 'region 1'])('is seen by every condition about safety after “%s”', (step) => {
    const { expectations } = run(`${lost}; ${step}; expect safe; expect violation; expect violations > 0`);
    expect(expectations.map(({ ok }) => ok)).toEqual([false, true, true]);
    expect(expectations[0].actual.en).toContain('the run has violated');
  });

  test('stops at a breakpoint, and is found in its region', () => {
    const { frames } = run(lost);
    expect(breakpointTest({ type: 'violation' })(frames[0], frames.at(-1))).toBe(true);
    expect([frames[0], frames.at(-1)].map(firstViolatedRegion)).toEqual([1, 2]);
  });

  test('is counted by an experiment', () => {
    expect(experimentOf(fileOf(`${lost}; measure t = term`), 2).result.violations).toBe(2);
  });
});

describe('value', () => {
  test('looks in the region of its key, where “leader” is that region’s', () => {
    const checks = 'expect value x = nothing on all for 500ms; expect value x = 1 on 4 within 100ms; expect value x = 1 on leader';
    expect(verdicts(`put x = 1 at 4; ${checks}; expect leader <= 3`)).toEqual([false, true, true, true]);
  });

  test('keeps to the region of a region step', () => {
    expect(verdicts('put x = 1 at 4; region 1; expect value x = nothing on all for 500ms')).toEqual([true]);
  });

  test('stays in a region while it waits for the key to leave, and finds the key afterwards', () => {
    const split = 'put k = 1 at leader; when value k = 1 on all: split g at leader';
    expect(verdicts(`${split}; expect value k = nothing on all within 1s; after 1s: expect value k = 1 on all`)).toEqual([true, true]);
  });

  test('says which nodes have no replica', () => {
    const [{ actual }] = run('crash 6; expect value x = 1 on 1').expectations;
    expect(actual.en).toContain('x has no value on nodes 4 and 5; node 6 is down; nodes 1, 2 and 3 have no replica of region 2');
    expect(actual.zh).toContain('没有 Region 2 的副本');
  });

  test('decides the key of a question', () => {
    const choices = 'choice "Yes" if value x = 1 on 4; choice "No" if value x = nothing on 4';
    const { steps } = run(`put x = 1 at 4; scene "Before"; ask "Will node 4 apply it?"; ${choices}; wait 1s; scene "After"`);
    expect(steps[0].question.choices.map(({ isRight }) => isRight)).toEqual([true, false]);
  });
});

describe('client requests', () => {
  const stuck = 'region 2 campaign 4; wait 200ms; put b = 1 at leader; wait 200ms; crash 5; crash 6; put x = 1 at 4; wait 20ms';
  const checks = 'expect answered; expect pendingCalls == 0';

  test('count in all regions, in their order', () => {
    expect(verdicts(`${stuck}; ${checks}; expect answered 1; expect answered 2`)).toEqual([false, false, true, false]);
    expect(verdicts('put b = 1 at 1; put x = 1 at 4; expect answered 2 within 1s')).toEqual([true]);
    expect(experimentOf(fileOf(`${stuck}; measure waiting = pendingCalls`), 1).result.trials[0].values).toEqual([1]);
  });

  test('count in one region after a region step', () => {
    expect(verdicts(`${stuck}; region 1; ${checks}; region 2; ${checks}`)).toEqual([true, true, false, false]);
  });
});
