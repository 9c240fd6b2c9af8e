import { expect, test } from 'vitest';
import { withoutAnswers } from './without-answers.ts';

const scene = (frame, name, text) => ({ frame, name, note: `${name}.`, points: [1], ...(text && { question: { text, frame } }) });
const STEPS = [
  scene(0, 'Start'),
  scene(10, 'Crash', 'Who can win?'),
  scene(10, 'Nodes 4 and 5 can win', 'Is entry 2 safe?'),
  scene(10, 'Entry 2 is safe'),
  scene(30, 'Node 5 leads', 'What does node 5 do next?'),
  scene(40, 'End'),
];

test('a run ends at the step of its first question, and another question at that step loses its scene', () => {
  const bare = { frame: 10, name: '', note: '', question: STEPS[2].question, isBare: true };
  expect(withoutAnswers(STEPS)).toEqual({
    scenes: [STEPS[0], STEPS[1], bare, undefined, undefined, undefined],
    omitted: 1,
    isWhole: false,
  });
});

test('a run without questions stays whole', () => {
  const plain = STEPS.filter(({ question }) => question === undefined);
  expect(withoutAnswers(plain)).toEqual({ scenes: plain, omitted: 0, isWhole: true });
});
