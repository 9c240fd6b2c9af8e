import { expect, test } from 'vitest';
import { latestSceneAt } from './scenes.ts';

test('a frame belongs to the last beat before it', () => {
  const beats = [10, 20, 30].map((frame) => ({ frame, name: String(frame) }));
  expect([9, 10, 29, 99].map((frame) => latestSceneAt(beats, frame)?.name)).toEqual([undefined, '10', '20', '30']);
});
