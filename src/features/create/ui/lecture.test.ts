import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { loadLessonOptions, runLesson } from '#scenario';
import { packLecture, sourceOf, unpackLecture } from './lecture.ts';

/** Never edit this payload: it must open in every later release. */
const GOLDEN =
  'TY0xC8IwFIT_SnhzCxadsjs6OxiHkB42GF5CXrRK6X83QSpux913dws9kcVHJj10VHwJIE1n4K721FGyuQjpy0LlnVoSZ662H6t8DVVJfGTXAnFgm33U6uQZhqUgiTas1DyBVYAdkbVqGJShY4ArGA0ZprX7zacMQdkevqXeZSvTP-XqqWCjdoc-xBut1_UD';

test('a link of version 1 opens, and each of its parts plays as a lesson', async () => {
  const lecture = unpackLecture(GOLDEN);
  expect([lecture.title, lecture.parts.map(({ type }) => type)]).toEqual(['Week 3', ['own', 'preset', 'course']]);
  expect(unpackLecture(await packLecture(lecture))).toEqual(lecture);
  for (const source of lecture.parts.map(sourceOf))
    expect(runLesson(source, 'en', await loadLessonOptions(source, fetchProgram)).ok).toBe(true);
});

test('a cut link, a later version, an unknown kind of part and too many parts are refused', async () => {
  const lecture = unpackLecture(GOLDEN);
  const changes = [{ version: 2 }, { parts: [{ type: 'film', id: 'a' }] }, { parts: Array(31).fill(lecture.parts[1]) }];
  const payloads = [GOLDEN.slice(0, -9), ...(await Promise.all(changes.map((change) => packLecture({ ...lecture, ...change }))))];
  expect(payloads.map(unpackLecture)).toEqual(payloads.map(() => undefined));
});
