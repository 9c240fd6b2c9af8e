import { expect, test } from 'vitest';
import { presetScenario, type Scenario } from '#scenario';
import type { Frame } from '#sim';
import { DEFAULT_SETUP } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { Frames } from './frames.ts';

function framesOf(all: readonly Frame[]): Frames {
  const frames = new Frames(all[0] as Frame, DEFAULT_SETUP);
  for (const frame of all.slice(1)) frames.push(frame);
  return frames;
}

function play(id: string): readonly Frame[] {
  return playedOnce(presetScenario(id, undefined) as Scenario, 400).frames;
}

test('the frame at a time is the last one at or before it', () => {
  const all = play('calm-election');
  const frames = framesOf(all);
  for (const time of [0, 1, 150_000, 163_217.5, all[200]?.time ?? 0]) {
    const slow = all.findLastIndex((frame) => frame.time <= time);
    expect(frames.numberAt(time)).toBe(slow);
  }
  expect(frames.numberAt(1e12)).toBe(400);
});

test('a number out of range gives the nearest frame', () => {
  const frames = framesOf(play('calm-election'));
  expect(frames.at(-7).number).toBe(0);
  expect(frames.at(4_000).number).toBe(400);
});

test('the marks of a leader crash tell its story in order', () => {
  const marks = framesOf(play('leader-crash')).moments();
  const story = marks.map(({ type }) => type).filter((type) => type !== 'commit');
  expect(story).toEqual(expect.arrayContaining(['candidate', 'win', 'crash', 'restart']));
  expect(story.indexOf('crash')).toBeGreaterThan(story.indexOf('win'));
  expect(story.indexOf('restart')).toBeGreaterThan(story.lastIndexOf('win'));
  expect(marks.map(({ frame }) => frame)).toEqual(marks.map(({ frame }) => frame).sort((a, b) => a - b));
});

test('a partition and its healing are marked', () => {
  const types = framesOf(play('minority-partition'))
    .moments()
    .map(({ type }) => type);
  expect(types.filter((type) => type === 'partition' || type === 'heal')).toEqual(['partition', 'heal']);
});

test('marks are the same array until there is a new one', () => {
  const all = play('calm-election');
  const frames = framesOf(all.slice(0, 6));
  const none = frames.moments();
  expect(frames.moments()).toBe(none);
  frames.push(all[6] as Frame);
  expect(frames.moments()).not.toBe(none);
  expect(frames.moments()).toMatchObject([{ type: 'candidate', frame: 6 }]);
});

test('the first broken frame is found, and only what was whole before counts', () => {
  const all = play('calm-election');
  const violation = { property: 'log-matching', nodes: [1, 2], term: 1, index: 1, frame: 50, expected: false } as const;
  const frames = framesOf(all.map((frame) => (frame.number < 50 ? frame : { ...frame, violations: [violation] })));
  expect(frames.firstBroken(10, 400)?.number).toBe(50);
  expect(frames.firstBroken(10, 49)).toBeUndefined();
  expect(frames.firstBroken(50, 400)).toBeUndefined();
  expect(frames.moments().filter(({ type }) => type === 'violation')).toMatchObject([{ frame: 50 }]);
});
