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

test('a refused link names its cause', async () => {
  const lecture = unpackLecture(GOLDEN);
  const own = (length) => ({ parts: [{ type: 'own', id: 'a', source: 'x'.repeat(length) }] });
  expect([GOLDEN.slice(0, 80), '@@'].map(unpackLecture)).toEqual(['cut-off', 'damaged']);
  for (const [change, problem] of [
    [{ version: 2, parts: 'anything' }, 'later-version'],
    [{ parts: [{ type: 'film', id: 'a' }] }, 'damaged'],
    [{ parts: Array(31).fill(lecture.parts[1]) }, 'parts'],
    [{ title: 'x'.repeat(81) }, 'title'],
    [own(1_000_000), 'characters'],
    [own(4_000_000), 'characters'],
  ])
    expect(unpackLecture(await packLecture({ ...lecture, ...change }))).toBe(problem);
});
