import { expect, test } from 'vitest';
import { questionsOf, roundSource, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { rivalLeaders } from './leaders.ts';

test('a leader that must not commit its older entry is not labelled "can commit"', () => {
  const { run } = runLesson(roundSource(999_999_999, 'en', WITH_PROGRAMS), 'en', WITH_PROGRAMS);
  const { kind, frame } = questionsOf(run)[6].decision;
  expect(kind).toBe('wait-for-own-term');
  expect([...rivalLeaders(run.frames[frame], run.scenario.cluster).values()]).toEqual(['stale']);
});
