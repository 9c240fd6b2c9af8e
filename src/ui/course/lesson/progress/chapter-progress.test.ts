/** A finished chapter stays finished when a later edition adds a question to it. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeStorage } from '#testkit/page/storage';
import { restoreProgress, storedProgress } from '../../../state/stored-progress.ts';
import { type Activity, activitiesOf, type Chapter, COURSE_CHAPTERS } from '../../content/chapters/chapters.ts';
import { chapterProgress } from './chapter-progress.ts';
import { COURSE_EDITION, forgetProgress, reach } from './progress.ts';

const RELEASED = activitiesOf(COURSE_CHAPTERS[0] as Chapter).filter(({ since }) => since === undefined);
const ADDED: Activity = { kind: 'lessons', id: 'added', since: COURSE_EDITION };
const CHAPTER: Chapter = { id: 'consensus', parts: [ADDED, ...RELEASED], misconceptions: [] };
const FINISHED_EARLIER = Object.fromEntries(RELEASED.map(({ id }) => [id, -1]));

const status = () => chapterProgress(storedProgress.get(), CHAPTER);
const finish = (activities: readonly Activity[]): void => {
  for (const activity of activities) reach(activity, 0, true);
};

beforeEach(() => void vi.stubGlobal('localStorage', new FakeStorage()));
afterEach(() => {
  forgetProgress();
  vi.unstubAllGlobals();
});

test('an added question does not count in a chapter that was finished before, also after its runs are repeated', () => {
  storedProgress.set(FINISHED_EARLIER);
  expect(status()).toEqual({ status: 'done', done: 3, total: 3 });
  finish(RELEASED);
  reach(ADDED, 1, false);
  expect(status()).toEqual({ status: 'done', done: 3, total: 3 });
});

test.each([
  ['a new learner', {}],
  ['a learner who was halfway', { [RELEASED[0]?.id ?? '']: -1 }],
])('it counts for %s', (_name, stored) => {
  storedProgress.set(stored);
  finish(RELEASED);
  expect(status()).toEqual({ status: 'begun', done: 3, total: 4 });
  finish([ADDED]);
  expect(status()).toEqual({ status: 'done', done: 4, total: 4 });
});

test('a chapter that was finished before stays so if either the browser or its backup has finished it again', () => {
  finish(RELEASED);
  const later = storedProgress.get();
  restoreProgress(FINISHED_EARLIER);
  expect(status().status).toBe('done');
  restoreProgress(later);
  expect(status().status).toBe('done');
  forgetProgress();
  restoreProgress(later);
  expect(status().status).toBe('begun');
});
