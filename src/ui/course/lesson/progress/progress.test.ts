import { afterEach, expect, test, vi } from 'vitest';
import { FakeStorage } from '#testkit/page/storage';
import { bind, keyOf, unbindAll } from '../../../actions/keys/bindings.ts';
import { restoreProgress, storedProgress } from '../../../state/stored-progress.ts';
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
  expect(['flotilla/course', 'flotilla/keys'].map((key) => JSON.parse(storage.getItem(key)))).toEqual([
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

test('a backup adds to the progress, and replaces no first try', () => {
  vi.stubGlobal('localStorage', new FakeStorage());
  storedProgress.set({ behind: 1, ahead: 5, done: -1, begun: 2, 'behind/1': 1 });
  expect(restoreProgress({ behind: 3, ahead: 2, done: 4, begun: -1, 'behind/1': 2, other: 1 })).toBe(true);
  expect(storedProgress.get()).toEqual({ behind: 3, ahead: 5, done: -1, begun: -3, 'behind/1': 1, other: 1 });
});

test('restored progress that the browser refuses is reported', () => {
  vi.stubGlobal('localStorage', Object.assign(new FakeStorage(), { refuses: () => true }));
  expect(restoreProgress({ other: 1 })).toBe(false);
});
