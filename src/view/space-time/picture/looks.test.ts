import { expect, test } from 'vitest';
import { arrowLook, arrowShapes } from './looks.ts';

const lookOf = (message) => arrowLook({ flights: [{ message: { entries: [], reject: false, ...message } }], isRoutine: false });
const shapesOf = (type) => arrowShapes({ x: 0, y: 0 }, { x: 50, y: 50 }, lookOf({ type, term: 2 }));

test.each([
  [{ type: 'MsgApp', term: 2 }, 'term-2'],
  [{ type: 'MsgVote', term: 2 }, 'term-2'],
  [{ type: 'MsgApp', term: 3 }, 'term-3'],
  [{ type: 'MsgProp', term: 0 }, 'ink-muted'],
  [{ type: 'MsgAppResp', term: 2, reject: true }, 'violation'],
])('the arrow of %j has the colour %s', (message, ink) => {
  expect(lookOf(message).ink).toBe(ink);
});

test('requests, replies and votes of one term all look different', () => {
  const looks = ['MsgApp', 'MsgAppResp', 'MsgVote', 'MsgVoteResp'].map((type) => JSON.stringify(shapesOf(type)));
  expect(new Set(looks).size).toBe(4);
});
