import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { questionsOf, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { SlideText } from '#ui/slides/slide-text.tsx';
import { readLectureFile, sourceOf, writeLectureFile } from '../lecture/lecture.ts';
import { unitLecture } from './unit.ts';

const minutesOf = ({ notes }) => Number.parseInt(notes, 10);

test.each(['lecture-1', 'lecture-2', 'lab'])('%s is a valid lecture, with the same parts in both languages and no stray markup', (name) => {
  const [en, zh] = ['en', 'zh'].map((language) => unitLecture(name, language));
  const outline = ({ parts }) => parts.map((part) => [part.type, part.id, part.experiment, minutesOf(part)]);
  expect(outline(zh)).toEqual(outline(en));
  for (const lecture of [en, zh]) {
    expect(readLectureFile(writeLectureFile(lecture)).parts).toEqual(lecture.parts);
    for (const { text = '' } of [lecture, ...lecture.parts])
      expect(renderToStaticMarkup(createElement(SlideText, { text }))).not.toMatch(/[*`]/);
  }
});

test.each(['lecture-1', 'lecture-2'])('%s is planned for 50 minutes, and its demonstrations play and ask questions', (name) => {
  const lecture = unitLecture(name, 'en');
  expect([lecture, ...lecture.parts].reduce((sum, part) => sum + minutesOf(part), 0)).toBe(50);
  const played = lecture.parts.filter(({ id }) => id !== undefined).map((part) => runLesson(sourceOf(part), 'en', WITH_PROGRAMS));
  expect(played.filter(({ ok, run }) => !ok || run.expectations.some((each) => !each.ok))).toEqual([]);
  expect(played.flatMap(({ run }) => questionsOf(run)).length).toBeGreaterThan(5);
});
