import { expect, test } from 'vitest';
import { ownAmong } from './own-messages.ts';

const earlier = (importance) => ({ importance, isOfStep: false });
const own = (importance) => ({ importance, isOfStep: true });

test.each([
  ['earlier entries beside the step’s reply', [earlier('news'), own('news')], false, [false, true]],
  ['commit notices sent with TimeoutNow', [own('notice'), own('news')], false, [false, true]],
  ['the step’s heartbeats beside earlier ones', [earlier('routine'), own('routine')], false, [false, true]],
  ['a step that sends nothing', [earlier('news'), earlier('routine')], false, [false, false]],
  ['an open question with entries in flight', [earlier('news'), own('routine')], true, [true, false]],
])('labels: %s', (_, messages, isAsking, labelled) => {
  expect(messages.map(ownAmong(messages, isAsking))).toEqual(labelled);
});
