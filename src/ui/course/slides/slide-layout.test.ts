import { expect, test } from 'vitest';
import { slideLayoutOf } from './slide-layout.ts';

test('a stored scene without the new forms of point keeps the layout that its words gave it', () => {
  const scenes = [{ name: 'Quiz', question: { text: 'What is the next index for node 2?' }, points: [2] }, { name: '心跳' }];
  expect(scenes.map((scene) => slideLayoutOf(scenes, scene))).toEqual([
    { showsProgress: true, hasLargeLogs: false },
    { showsProgress: false, hasLargeLogs: false },
  ]);
});

test('once a scenario points at a part, its words no longer count', () => {
  const scenes = [{ name: 'Look', points: ['progress'] }, { name: 'nextIndex' }, { name: 'A heartbeat' }];
  expect(scenes.map((scene) => Object.values(slideLayoutOf(scenes, scene)))).toEqual([
    [true, false],
    [false, false],
    [false, false],
  ]);
});

test('one scene in the logs view gives the logs the larger share on every slide', () => {
  const scenes = [
    { name: 'Vote', view: { name: 'cluster' } },
    { name: 'Write', view: { name: 'logs' } },
  ];
  expect(scenes.map((scene) => slideLayoutOf(scenes, scene).hasLargeLogs)).toEqual([true, true]);
});
