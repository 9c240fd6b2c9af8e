/** Edits by mouse change the text as the author expects, and never the run or the answers. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sampleOf, sampleSize } from '#testkit/sample';
import { COURSE } from '../course/library.ts';
import { questionsOf, runLesson } from '../course/own-lesson.ts';
import { lessonPlayed } from '../course/played.testkit.ts';
import type { CourseRun } from '../course/taking.ts';
import { plainOf } from '../plain-text.ts';
import { WITH_PROGRAMS } from '../programs.testkit.ts';
import { editableCopy } from './copy.ts';
import { addCard, moveCard, type Position, removeCard, updateCard, withRun } from './edits.ts';
import { type Card, type CardText, cardsOf, type Outline, outlineOf } from './outline.ts';
import { withTitle, writeOutline } from './write-outline.ts';

const EMPTY = 'scenario: Mine\nseed: 11\n';
const HAND_WRITTEN = `# A comment.
scenario: Mine
seed: 11
steps:
  when agreed: let old = leader
  scene "Calm": All logs are equal.  # stays
  view logs
  after 30ms: scene "Before"
  crash old
  ask "Who is next?": n == leader
  choice old: It has crashed.
  when leader not old: scene "Elected"
  after 10ms: put x = 1 at leader
`;
const LESSONS = COURSE.filter(({ kind }) => kind !== 'challenges');

function runOf(source: string, language = 'en'): CourseRun {
  const played = runLesson(source, language, WITH_PROGRAMS);
  const isPlayable = played.ok || played.trouble?.code === 'no-scene';
  return (isPlayable && played.run) || expect.unreachable(`${JSON.stringify({ ...played, run: undefined })}\n${source}`);
}

function outline(source: string): Outline {
  const run = runOf(source);
  return outlineOf(source, run.file, run);
}

const at = (frame: number): Position => ({ frame, view: { name: 'cluster' }, region: 1 });
const names = (source: string) => cardsOf(outline(source)).map(({ name, question }) => question?.text ?? name);
const add = (source: string, position: Position, card: CardText, answerFrame?: number) =>
  writeOutline(addCard(outline(source), position, card, answerFrame).outline);

function edit(source: string, index: number, change: (outline: Outline, card: Card) => Outline | undefined): string {
  const before = outline(source);
  return writeOutline(change(before, cardsOf(before)[index] ?? expect.unreachable()) ?? before);
}

function freeQuestion(text: string): CardText {
  const choices = [
    { text: 'a', rule: 'wrong', reply: 'No.' },
    { text: 'b', rule: 'correct', reply: '' },
  ];
  return { name: '', note: '', question: { text, choices }, explanation: 'Because.' };
}

test('scenes and questions are written in the order of time', () => {
  const winner = { name: '', note: '', question: { text: 'Who?', condition: 'n == leader', choices: [] }, explanation: 'Node 3.' };
  let source = add(EMPTY, { ...at(80), view: { name: 'logs' } }, { name: 'Late', note: '' });
  source = add(add(source, at(5), { name: 'Start', note: 'Five nodes.' }), at(5), winner, 60);
  expect(source).toBe(`${EMPTY}steps:
  step 5: scene ""
  ask "Who?": n == leader
  step 60: scene "": Node 3.
  view logs
  step 80: scene "Late"
`);
});

test('commands from the stage are recorded, with the options whose default they would change', () => {
  const shown = runOf(`${EMPTY}steps:\n  when agreed: crash leader\n  after 3ms: restart 3`).scenario;
  const recorded = withRun(outline(EMPTY), shown, shown.acts[0]?.after ?? 0);
  const source = writeOutline(addCard(recorded, at(100), { name: 'After', note: '' }).outline);
  expect(runOf(source).scenario).toEqual(shown);
});

test('a command in the past removes the later steps and scenes, and a question that has lost its answer', () => {
  const before = outline(HAND_WRITTEN);
  const after = (before.scenario.acts[0]?.after ?? 0) + 1;
  const shown = {
    ...before.scenario,
    acts: [...before.scenario.acts.slice(0, 1), { after, command: { type: 'restart', node: 3 } } as const],
  };
  const source = writeOutline(withRun(before, shown, after));
  expect([names(source), runOf(source).scenario]).toEqual([['Calm', 'Before'], shown]);
});

test('editing a card keeps moments, conditions and comments', () => {
  const renamed = edit(HAND_WRITTEN, 0, (each, card) => updateCard(each, card, { name: 'Idle', note: 'Nothing happens.' }));
  expect(renamed).toBe(HAND_WRITTEN.replace('"Calm": All logs are equal.', '"Idle": Nothing happens.'));
  const asked = edit(HAND_WRITTEN, 1, (each, card) =>
    updateCard(each, card, { ...card, name: 'B', question: { ...(card.question ?? expect.unreachable()), text: 'Who now?' } }),
  );
  expect(asked).toBe(HAND_WRITTEN.replace('Who is next?', 'Who now?').replace('"Before"', '"B"'));
});

test('a question without a scene above it can be given a text', () => {
  const source = `${EMPTY}steps:\n  when leader: ask "Who?": n == leader\n  scene "Now"\n`;
  const [scene] = runOf(edit(source, 0, (each, card) => updateCard(each, card, { ...card, note: 'Look.' }))).steps;
  expect(scene).toEqual({ ...runOf(source).steps[0], note: 'Look.' });
});

test('deleting a scene keeps its wait, and deleting an answer takes its question along', () => {
  const source = edit(HAND_WRITTEN, 2, removeCard);
  expect([names(source), runOf(source).scenario]).toEqual([['Calm', 'Before'], runOf(HAND_WRITTEN).scenario]);
  expect(source).toContain('  when leader not old: wait\n');
});

test('a question moves with its answer, and every scene keeps its step and its view', () => {
  const source = edit(HAND_WRITTEN, 1, (each, card) => moveCard(each, card, -1));
  const scenes = (text: string) => outline(text).rows.flatMap(({ role, scene }) => (role === 'scene' ? [scene] : []));
  const [calm, ...others] = scenes(HAND_WRITTEN);
  expect(scenes(source)).toEqual([...others, calm]);
});

test('any text that an author types comes back as it was typed', async () => {
  const unit = fc.constantFrom(...'a "\\#:|\'“”‘’：＃1-'.split(''), 'if ', '节点', '\n', '\u202e');
  const text = fc.string({ unit, maxLength: 8 }).filter((each) => plainOf(each, ' ').trim() !== '');
  const base = add(EMPTY, at(5), freeQuestion('q'));
  const property = fc.property(text, text, (first, second) => {
    const cardWith = (a: string, b: string): CardText => {
      const choices = [
        { text: a, rule: 'correct', reply: '' },
        { text: `${b}!`, rule: 'wrong', reply: b },
      ];
      return { name: a, note: b, question: { text: a, choices }, explanation: a };
    };
    const [a = '', b = ''] = [first, second].map((each) => plainOf(each, ' ').trim());
    const source = withTitle(
      edit(base, 0, (each, card) => updateCard(each, card, cardWith(first, b))),
      second,
    );
    expect([outline(source).title, cardsOf(outline(source))]).toMatchObject([b, [cardWith(a, b)]]);
  });
  await fc.assert(property, { numRuns: sampleSize(300, 100) });
});

test('no sequence of edits changes the run or the answer to a question', async () => {
  const change = fc.tuple(fc.constantFrom('scene', 'ask', 'up', 'down', 'remove'), fc.nat(150));
  const { scenario } = runOf(HAND_WRITTEN);
  const answersOf = (source: string) => questionsOf(runOf(source)).map(({ text, frame, choices }) => [text, { frame, choices }] as const);
  const property = fc.property(fc.array(change, { minLength: 3, maxLength: 6 }), (changes) => {
    let source = HAND_WRITTEN;
    for (const [i, [kind, number]] of changes.entries()) {
      const [before, count] = [new Map(answersOf(source)), names(source).length];
      if (kind === 'scene' || count === 0) source = add(source, at(number), { name: `Scene ${i}`, note: '' });
      else if (kind === 'ask') source = add(source, at(number), freeQuestion(`Question ${i}`));
      else if (kind === 'remove') source = edit(source, number % count, removeCard);
      else source = edit(source, number % count, (each, card) => moveCard(each, card, kind === 'up' ? -1 : 1));
      const after = answersOf(source);
      expect(runOf(source).scenario).toEqual(scenario);
      expect(after.filter(([text]) => before.has(text))).toEqual(
        after.flatMap(([text]) => (before.has(text) ? [[text, before.get(text)]] : [])),
      );
      if (kind !== 'remove') expect(after.length).toBe(before.size + (kind === 'ask' && count > 0 ? 1 : 0));
    }
  });
  await fc.assert(property, { numRuns: sampleSize(30, 10) });
});

describe('a copy of a built-in file', () => {
  test.each(sampleOf(COURSE, 4))('$id plays as the original does, in Chinese too', ({ id, text }) => {
    const [copy, original] = [runOf(editableCopy(text, 'zh')), lessonPlayed(id, 'zh')];
    expect([copy.steps, copy.scenario.acts]).toEqual([original.steps, original.scenario.acts]);
    const { lesson, challenge, next, goal = '课', hint = '课', reached } = copy.file.course;
    expect([lesson, challenge, next, copy.file.zh.size]).toEqual([undefined, undefined, undefined, 0]);
    const texts = [copy.file.title, goal, hint, ...(reached?.parts.flatMap(({ name, explanation }) => [name, explanation]) ?? [])];
    expect(texts.filter((each) => !/\p{Script=Han}|^PreVote$|^ReadIndex$/u.test(each))).toEqual([]);
  });

  test.each(sampleOf(LESSONS, 4))('$id takes a new scene without any other change', ({ id, text }) => {
    const { steps, scenario } = runOf(add(editableCopy(text, 'en'), at(20), { name: 'New', note: '' }));
    const withoutView = (list: typeof steps) => list.map(({ view = { name: 'cluster' }, ...step }) => ({ ...step, view }));
    expect(withoutView(steps.filter(({ name }) => name !== 'New'))).toEqual(withoutView(lessonPlayed(id).steps));
    expect(scenario.acts).toEqual(lessonPlayed(id).scenario.acts);
  });
});
