import { expect, test } from 'vitest';
import { dotSprite } from './dot-sprite.ts';

const sprites = { get: (_look, create) => create(), variable: (name) => name };
const dotOf = (type, term, isLost = false) => dotSprite(sprites, { type, term }, { isLost, isLit: false })[0];

test.each(['MsgVote', 'MsgApp', 'MsgHeartbeat', 'MsgSnap', 'MsgTimeoutNow'])('the dot of %s has the colour of its term', (type) => {
  expect([dotOf(type, 2).fill, dotOf(type, 3).fill]).toEqual(['term-2', 'term-3']);
});

test('a forwarded proposal has no term, so its dot is grey', () => {
  expect(dotOf('MsgProp', 0).fill).toBe('ink-muted');
});

test('a reply is hollow', () => {
  expect(dotOf('MsgHeartbeatResp', 3)).toEqual({ stroke: 'term-3', lineWidth: 2, d: expect.any(String) });
});

test('votes, appends, reads, snapshots and lost messages differ by their outline', () => {
  const dots = [dotOf('MsgVote', 1), dotOf('MsgApp', 1), dotOf('MsgReadIndex', 1), dotOf('MsgSnap', 1), dotOf('MsgApp', 1, true)];
  expect(new Set(dots.map(({ d }) => d)).size).toBe(dots.length);
});
