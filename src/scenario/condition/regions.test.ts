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

describe('a condition follows its subject', () => {
  const outcome = (steps, options = '') => {
    const text = `scenario: s\ncluster:\n  voters: 3\n  regions: a on 1 2 3\n${options}steps:\n  when established: wait 100ms\n  ${steps.split('; ').join('\n  ')}\n`;
    const { expectations, trouble } = runScenarioFile(readScenarioFile(text).file);
    return [...expectations.map(({ ok, actual }) => ok || actual.en.replace(/^At \S+, /, '')), ...(trouble ? [trouble.code] : [])];
  };

  test.each(['wait', 'region 1'])('a redirect is no answer and no second request, after “%s”', (step) => {
    const checks = 'expect pendingCalls == 1; when answered: expect value x = 1 on leader; expect answered 2 within 1s';
    expect(outcome(`${step}; put x = 1 at follower; ${checks}`)).toEqual([true, true, expect.stringContaining('no such request')]);
  });

  test('a request is followed into a new region, even when the frame no longer holds its calls', () => {
    const split = 'put b = 1 at leader; wait 100ms; split h at leader; wait 1s; put k = 1 at leader';
    const many = Array.from({ length: 70 }, () => 'after 10ms: put k = 2 at follower').join('; ');
    const checks = 'expect answered within 1s; expect answered 72; expect answered 73';
    expect(outcome(`${split}; region 1; when answered 2: expect pendingCalls == 0`)).toEqual([true]);
    expect(outcome(`${split}; ${many}; ${checks}`)).toEqual([true, true, 'no such request has been sent.']);
  });

  test('a client that gives up between attempts has no answer, and no pending request', () => {
    const lost = 'let f = follower; isolate f; wait 1s; put x = 1 at f; isolate leader; crash leader';
    const checks = 'expect pendingCalls == 1 for 90ms; wait 1s; expect pendingCalls == 0; expect answered';
    expect(outcome(`${lost}; ${checks}`, '  callTimeout: 100ms\n')).toEqual([
      true,
      true,
      expect.stringMatching(/^request 1 at node . has no response/),
    ]);
  });

  test('a value is found after a split, and never seems to vanish during it', () => {
    expect(outcome('split h at leader; put k = 1 at leader; expect value k = 1 on all within 5s', '  clientRetries: 5\n')).toEqual([true]);
    const written = 'let f = follower; put k = 1 at leader; wait 100ms; split h at leader';
    expect(outcome(`${written}; expect value k = 1 on f for 1s`)).toEqual([true]);
    expect(outcome(`let old = leader; ${written}; expect value k = 1 on old for 1s`)).toEqual([true]);
  });

  test('“all” includes a member that has not applied the split', () => {
    const behind = 'let f = follower; isolate f; put k = 1 at leader; split h at leader';
    expect(outcome(`${behind}; expect value k = 1 on all within 100ms`)).toEqual([
      expect.stringMatching(/^in region 2, .*k has no value on node/),
    ]);
  });

  test('a key that must stay absent is watched in its new region', () => {
    const steps = 'split h at leader; put k = 1 at leader; expect value k = nothing on all for 3s';
    expect(outcome(steps, '  clientRetries: 5\n')).toEqual([expect.stringContaining('k is 1')]);
  });

  test('a missing region meets no condition, but a wait may begin before its split', () => {
    const missing = 'region 2 does not exist.';
    const checks = 'expect value z = nothing on 1 for 1s; expect no leader; expect leader == 0; expect safe; expect violations == 0';
    expect(outcome(`region 2; ${checks}`)).toEqual([missing, missing, missing, true, true]);
    expect(outcome('split h at leader; region 2; expect established within 1s')).toEqual([true]);
  });

  test('a failure names the region of each part that has one', () => {
    const [short, expression] = run('region 2; expect term 9; expect term == 9 and violations == 0').expectations.map(
      ({ actual }) => actual,
    );
    expect(short.en).toContain('in region 2, the term is');
    expect(short.zh).toContain('在 Region 2 中');
    expect(expression.en).toMatch(/in region 2, term is \d; violations is 0/);
  });
});
