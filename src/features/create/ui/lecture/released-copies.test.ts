/** Each golden file holds the links of one release's lectures, and the questions that they asked in that release. Never renew them. */
import { describe, expect, test } from 'vitest';
import { questionsOf, runLesson } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { withPlainQuestions } from '#ui/course/content/runs/plain-questions.ts';
import { UNIT_LECTURES, unitLecture } from '../unit/unit.ts';
import { sourceOf, unpackLecture } from './lecture.ts';
import { questionEditions } from './question-edition.ts';

const RELEASES = import.meta.glob('./golden/copies-*.json', { import: 'default', eager: true });
const runs = new Map();

function questionsIn(lecture) {
  const editions = questionEditions(lecture);
  return lecture.parts.flatMap((part, at) => {
    const source = sourceOf(part);
    if (!source?.includes('ask "')) return [];
    if (!runs.has(source)) runs.set(source, runLesson(source, 'en', WITH_PROGRAMS).run);
    return questionsOf(withPlainQuestions(runs.get(source), 'en', editions[at])).map(({ text, decision, choices }) => ({
      part: at + 1,
      text,
      decision: decision?.kind,
      choices: choices.map((choice) => (choice.isRight ? '* ' : '') + (choice.text || `node ${choice.node}`)),
    }));
  });
}

const withSortedChoices = (questions) => questions.map((question) => ({ ...question, choices: question.choices.toSorted() }));

describe.each(Object.entries(RELEASES))('%s', (file, copies) => {
  // The lectures of 1.0 only name the course's lessons, and those have listed some choices in another order since 1.1.
  const comparable = file.includes('1.0.0') ? withSortedChoices : (questions) => questions;
  test.each(Object.entries(copies))('a copy of %s asks what it asked then', (_name, { link, questions }) => {
    expect(comparable(questionsIn(unpackLecture(link)))).toEqual(comparable(questions));
  });
});

test.each(['1.4.0', '1.5.0', '1.6.0', '1.7.0', '1.8.0'])('a copy from %s keeps its questions when a scene is renamed', (release) => {
  const { link, questions } = RELEASES[`./golden/copies-${release}.json`].elections;
  const lecture = unpackLecture(link);
  const edited = JSON.parse(JSON.stringify(lecture).replaceAll('A candidate', 'A timeout'));
  expect(edited).not.toEqual(lecture);
  expect(questionsIn(edited)).toEqual(questions);
});

test.each(UNIT_LECTURES)('the built-in lecture %s asks the questions of the newest edition', (name) => {
  expect(new Set(questionEditions(unitLecture(name, 'en')))).toEqual(new Set(['1.7']));
});
