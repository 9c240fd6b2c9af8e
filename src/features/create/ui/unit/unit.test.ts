import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { questionsOf, runLesson, stopsOf } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { withPlainQuestions } from '#ui/course/content/runs/plain-questions.ts';
import { SlideText } from '#ui/course/slides/slide-text.tsx';
import { readLectureFile, sourceOf, writeLectureFile } from '../lecture/lecture.ts';
import { UNIT_LECTURES, unitLecture } from './unit.ts';

const RELEASED = ['lecture-1', 'lecture-2'];
const LINK_TARGET = /\(#rule-.*?\)/g;
const minutesOf = ({ notes }) => Number.parseInt(notes, 10);

test.each([...UNIT_LECTURES, ...RELEASED, 'lab'])(
  '%s is a valid lecture, with the same parts in both languages and no stray markup',
  (name) => {
    const [en, zh] = ['en', 'zh'].map((language) => unitLecture(name, language));
    const outline = ({ parts }) => parts.map((part) => [part.type, part.id, part.experiment, minutesOf(part)]);
    expect(outline(zh)).toEqual(outline(en));
    for (const lecture of [en, zh]) {
      expect(readLectureFile(writeLectureFile(lecture)).parts).toEqual(lecture.parts);
      for (const { text = '' } of [lecture, ...lecture.parts])
        expect(renderToStaticMarkup(createElement(SlideText, { text }))).not.toMatch(/[*`]/);
    }
  },
);

const played = new Map();

function runsOf(name, language = 'en') {
  const play = (source) => {
    const result = runLesson(source, language, WITH_PROGRAMS);
    return result.ok
      ? withPlainQuestions(result.run, language, '1.7')
      : expect.unreachable(`${source.slice(0, 80)}: ${JSON.stringify(result)}`);
  };
  const key = `${name} ${language}`;
  if (!played.has(key))
    played.set(
      key,
      unitLecture(name, language).parts.flatMap((part) => (part.id ? play(sourceOf(part)) : [])),
    );
  return played.get(key);
}

const questionsIn = (name) => runsOf(name).flatMap(({ steps }) => steps.flatMap(({ question }) => question ?? []));

/** In a lecture, a lesson has no closing slide. */
function slideCount(name) {
  const others = unitLecture(name, 'en').parts.filter(({ id }) => id === undefined);
  return runsOf(name).reduce((sum, { steps }) => sum + stopsOf(steps).length - 1, 1 + others.length);
}

test.each([...UNIT_LECTURES, ...RELEASED])('%s is planned for 50 minutes, and its demonstrations play and ask questions', (name) => {
  const lecture = unitLecture(name, 'en');
  expect([lecture, ...lecture.parts].reduce((sum, part) => sum + minutesOf(part), 0)).toBe(50);
  expect(runsOf(name).flatMap(({ expectations }) => expectations.filter(({ ok }) => !ok))).toEqual([]);
  expect(runsOf(name).flatMap((run) => questionsOf(run)).length).toBeGreaterThan(5);
});

test('the released lectures keep their slides', () => {
  expect(RELEASED.map(slideCount)).toEqual([55, 62]);
});

test.each(UNIT_LECTURES)('%s has at most 45 slides', (name) => {
  expect(slideCount(name)).toBeLessThanOrEqual(45);
});

test('only the disk and membership run on etcd, and their footer and first scene say so', () => {
  const exceptions = UNIT_LECTURES.flatMap((name) => runsOf(name)).filter(({ scenario }) => scenario.cluster.algorithm !== 'paper');
  expect(exceptions.map(({ file }) => file.name)).toEqual(['unit-disk', 'unit-direct-switch', 'unit-joint']);
  for (const { file, steps } of exceptions) {
    for (const text of [file.title, file.zh.get(file.title)[0], steps[0].note, file.zh.get(steps[0].name)[1]])
      expect(text).toContain('etcd');
  }
});

test.each(UNIT_LECTURES)('no question of %s replaces the cluster with the decision board', (name) => {
  expect(questionsIn(name).filter(({ decision }) => decision !== undefined)).toEqual([]);
});

test.each(UNIT_LECTURES)('%s: no position holds more than half of the right choices', (name) => {
  const positions = questionsIn(name).map(({ choices }) => choices.findIndex(({ isRight }) => isRight));
  const counts = positions.map((position) => positions.filter((each) => each === position).length);
  expect(Math.max(...counts), `${positions}`).toBeLessThanOrEqual(positions.length / 2);
});

test.each(UNIT_LECTURES)('%s writes only numbers, so no value names a colour', (name) => {
  const sources = unitLecture(name, 'en').parts.flatMap((part) => sourceOf(part) ?? []);
  const values = [...sources.join('\n').matchAll(/(?:put \w+ = |\(\w+=)(\w+)/g)].map(([, value]) => value);
  expect(values.join(' ')).toMatch(/^[\d ]+$/);
});

test.each(UNIT_LECTURES)('%s has every scene, question and choice in Chinese', (name) => {
  const texts = runsOf(name, 'zh')
    .flatMap(({ steps }) => steps)
    .flatMap(({ name, note, question }) => [
      name,
      note,
      question?.text,
      ...(question?.choices ?? []).flatMap(({ text, reply }) => [text, reply]),
    ]);
  expect(texts.filter((text = '') => /[a-z]{2}/.test(text) && !/\p{Script=Han}/u.test(text))).toEqual([]);
});

test.each([
  'log',
  'entry',
  'committed',
  'leader',
  'follower',
  'candidate',
  'term',
  'heartbeats',
  'fsync',
  'no-op',
  'snapshot',
  'configuration',
  'joint consensus',
  'serial number',
])('the first slide that uses “%s” defines it', (term) => {
  const texts = UNIT_LECTURES.flatMap((name) =>
    unitLecture(name, 'en').parts.map(
      (part) =>
        part.text?.replace(LINK_TARGET, '') ??
        sourceOf(part)
          ?.match(/(?:scene|beat|ask) ".*/g)
          .join(' ') ??
        '',
    ),
  );
  expect(texts.find((text) => new RegExp(`\\b${term}\\b`, 'i').test(text))).toContain(`**${term}**`);
});
