import { expect, test } from 'vitest';
import { presetRun } from '#testkit/view/step/presets';
import { extendRunIndex } from '#view/timeline';
import { lastTransition, termPhases } from './history.ts';
import { propertyStates } from './properties.ts';

function play(id) {
  const { run, scenes, last } = presetRun(id, 'en');
  const { lanes } = extendRunIndex(undefined, (number) => run.frame(number), last, run.setup());
  const inState = (frame, wanted) =>
    propertyStates(run.frame(frame), run.frame(frame - 1)).flatMap(({ property, state }) => (state === wanted ? property : []));
  return { lanes, inState, frames: scenes.map(({ frame }) => frame) };
}

test('Figure 3 marks the properties that a step puts to the test', () => {
  const { frames, inState } = play('paper-figure-3');
  expect(frames.map((frame) => inState(frame, 'checked').join(' '))).toEqual([
    'election-safety leader-completeness',
    'leader-append-only',
    'log-matching',
    'state-machine-safety',
  ]);
});

test('Figure 3 shows a violation from its step on', () => {
  const { frames, inState } = play('figure-10');
  expect(frames.slice(-2).map((frame) => inState(frame, 'violated'))).toEqual([[], ['election-safety']]);
});

test('Figure 4 marks the last transition up to the step shown', () => {
  const { frames, lanes } = play('paper-figure-4');
  expect([1, ...frames].map((frame) => Object.values(lastTransition(lanes, frame)).join(' '))).toEqual([
    '1 start',
    '1 timeout',
    '1 retry',
    '2 concede',
    '1 win',
    '1 stepDown',
  ]);
});

test('Figure 4 marks no transition after a crash', () => {
  const { lanes } = play('paper-figure-5');
  expect(lastTransition(lanes, lanes.faults.find(({ type }) => type === 'down').from)).toBeUndefined();
});

test('Figure 5 divides each term into its phases, and shows nothing of the future', () => {
  const { frames, lanes } = play('paper-figure-5');
  const phasesAt = (frame) => termPhases(lanes, frame).map(({ term, phase, leader }) => `t${term} ${leader || phase}`);
  expect(phasesAt(frames[0])).toEqual(['t0 none', 't1 election', 't1 1']);
  expect(phasesAt(frames[2]).slice(3)).toEqual(['t1 none', 't2 election', 't3 election', 't3 3']);
});
