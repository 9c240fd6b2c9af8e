import { afterEach, expect, test, vi } from 'vitest';
import { FakeStorage } from '#testkit/page/storage';
import { bind, keyOf, unbindAll } from '../keys/bindings.ts';
import { answerKept, forgetProgress, keepFirstTry, nextRound, reach, stepReached } from './progress.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  forgetProgress();
  unbindAll();
});

test('progress and key bindings that another tab has stored survive a change in this tab', () => {
  const storage = new FakeStorage();
  vi.stubGlobal('localStorage', storage);
  const lesson = { kind: 'lessons', id: 'mine' } as const;
  expect([stepReached(lesson), keyOf('crash')]).toEqual([0, 'k']);
  storage.setItem('flotilla/course', '{"theirs":2}');
  storage.setItem('flotilla/keys', '{"goTo":"Shift q"}');
  reach(lesson, 3, false);
  bind('crash', 'q');
  expect([...storage.items.values()].map((text) => JSON.parse(text))).toEqual([
    { theirs: 2, mine: 3 },
    { goTo: 'Shift q', crash: 'q' },
  ]);
});

test('a half-done round continues with its answers, and a finished one begins anew', () => {
  const storage = new FakeStorage();
  vi.stubGlobal('localStorage', storage);
  const next = () => nextRound(JSON.parse(storage.getItem('flotilla/course')), 'leader');
  const round = { kind: 'decide', id: 'leader-3' } as const;
  keepFirstTry(round, 1, false, undefined);
  reach(round, 3, false);
  expect([next(), stepReached(next()), answerKept(next(), 1)]).toEqual([round, 3, 'guessed']);
  reach(round, 7, true);
  expect(next().id).toBe('leader-4');
  reach(round, 1, false);
  expect(answerKept(round, 1)).toBeUndefined();
});
