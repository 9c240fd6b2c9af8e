import { expect, test } from 'vitest';
import { printedScenes } from './printed-scenes.ts';

const scene = (name, question) => ({ name, note: `${name}.`, ...(question && { question: { text: question } }) });
const SCENES = [
  scene('Start'),
  scene('Crash', 'Who is next?'),
  scene('Answer'),
  scene('Node 5 has taken over'),
  scene('Node 5 leads', 'And then?'),
  scene('End'),
];

test('without answers, only the scenes that ask something follow the first question, without their texts', () => {
  const later = { name: '', note: '', question: { text: 'And then?' } };
  expect(printedScenes(SCENES, false)).toEqual([SCENES[0], SCENES[1], undefined, undefined, later, undefined]);
});

test('a handout with answers, and a lesson without questions, stay whole', () => {
  const plain = SCENES.filter(({ question }) => question === undefined);
  expect([printedScenes(SCENES, true), printedScenes(plain, false)]).toEqual([SCENES, plain]);
});
