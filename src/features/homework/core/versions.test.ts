import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { fetchProgram } from '#programs';
import { readJson, writeDocument } from './documents.ts';
import { entryOf } from './entry.ts';
import { withVersion } from './format.ts';
import { Gradebook } from './gradebook.ts';
import { perfectResult, SAMPLE, sheetOf } from './homework.testkit.ts';
import * as logQuestions from './log-question.ts';
import { keepVariants, versionsOf, withEarlier } from './versions.ts';
import { emptyResult, variantOf, worksheetOf } from './worksheet.ts';

const CHOICES = ['  choice "Only node 1" if electable 1\n', '  choice "Nodes 1 and 2" if electable 1 2\n'];
const source = `scenario: Logs\nlogs:\n  1: 1 1 2\n  2: 1 1\n  3: 1\nsteps:\n  step 0: scene "Three logs": Look.\n  ask "Which nodes can win the next electoin?"\n${CHOICES.join('')}  step 0: scene "Answer": Two can.\n`;
const LOGS = { type: 'logs', question: 'electable', nodes: 3, count: 2 };
const CHANGE = { type: 'change', text: 'A vote is forgotten.', outcome: 'unsafe', link: '?exercise=a' };
const FIRST = { ...SAMPLE, items: [{ type: 'lesson', source }, SAMPLE.items[1], LOGS, { ...LOGS, count: 1 }, CHANGE] };

// Generating a question plays many runs, and these tests ask for the same few questions repeatedly.
beforeAll(() => {
  const { generateQuestion } = logQuestions;
  const generated = new Map();
  vi.spyOn(logQuestions, 'generateQuestion').mockImplementation((...args) => {
    const key = JSON.stringify(args);
    if (!generated.has(key)) generated.set(key, generateQuestion(...args));
    return generated.get(key);
  });
});
afterAll(() => vi.restoreAllMocks());

const throughFile = (document) => readJson(writeDocument(document)).document;
const rewrite = (from, to) => (items) => items.map((item) => (item.source ? { ...item, source: item.source.replace(from, to) } : item));
const swapKey = rewrite(CHOICES.join(''), '  choice "Only node 1" if electable 1 2\n  choice "Nodes 1 and 2" if electable 1\n');

/** Hands out a correction of the last version, as the editor does. */
async function corrected(history, edit) {
  const last = history.at(-1);
  const draft = withVersion(keepVariants(last, { ...last, items: edit(last.items) }));
  return throughFile(withEarlier(draft, history, await versionsOf(draft, history, fetchProgram)));
}

async function bookOf(sheet, results, versions?) {
  const received = results.map((result, at) => ({ ok: true, source: `${at}`, document: throughFile(result) }));
  return new Gradebook(sheet, await Promise.all(received.map((each) => entryOf(sheet, each, versions))));
}

const position = fc.nat(FIRST.items.length - 1);
const harmlessEdit = fc.oneof(
  fc.tuple(position, fc.integer({ min: 1, max: 100 })).map(
    ([at, points]) =>
      (items) =>
        items.with(at, { ...items[at], points }),
  ),
  fc.tuple(position, position).map(
    ([from, to]) =>
      (items) =>
        items.toSpliced(from, 1).toSpliced(to, 0, items[from]),
  ),
  fc.constantFrom(
    rewrite('Look.', 'Compare the last entries.'),
    rewrite('electoin', 'election'),
    rewrite('"Nodes 1 and 2"', '"Nodes 1 and 2."'),
    rewrite('scenario: Logs', 'scenario: Who wins'),
    rewrite('The old leader must be running and', 'It'),
    rewrite(CHOICES.join(''), CHOICES.toReversed().join('')),
  ),
);

test('after any edits that keep the questions, each version counts the answers to every version, and no variant changes', async () => {
  const property = fc.property(fc.array(harmlessEdit, { minLength: 1, maxLength: 3 }), fc.nat(), async (edits, chosen) => {
    const history = [FIRST];
    for (const edit of edits) history.push(await corrected(history, edit));
    const sheets = await Promise.all(history.map((each, at) => worksheetOf(each, at % 2 === 0 ? 'en' : 'zh', fetchProgram)));
    const variants = sheets.map((sheet) =>
      sheet.tasks.flatMap((task) => (task.type === 'logs' ? JSON.stringify([task.item.count, variantOf(sheet, task, 's')]) : [])).sort(),
    );
    expect(variants).toEqual(sheets.map(() => variants[0]));
    const results = sheets.map((sheet, at) => perfectResult(sheet, `s${at}`));
    // One student hands in the answers for one version, and the solution for another.
    const halves = [
      { ...perfectResult(sheets[0], 't'), solutions: {} },
      { ...perfectResult(sheets.at(-1), 't'), answers: {} },
    ];
    const book = await bookOf(sheets[chosen % sheets.length], [...results, ...halves]);
    expect(book.results.map(({ score }) => score)).toEqual(Array(results.length + 1).fill(book.maximum));
    expect(book.notes.map(({ kind }) => kind)).toEqual(['merged']);
  });
  await fc.assert(property, { numRuns: 25 });
});

test.each([
  ['1.1', rewrite('2: 1 1\n', '2: 1 1 2\n')],
  ['1.1', rewrite('can win', 'cannot win')],
  ['1.1', rewrite('"Nodes 1 and 2"', '"Nodes 1 and 3"')],
  ['1.1', (items) => rewrite('Only node 1', 'Node 1 alone')(swapKey(items))],
  ['2.1', rewrite('.term >= 2', '.term >= 1')],
  ['4.1', (items) => items.toSpliced(3, 1)],
  ['5.1', (items) => items.with(4, { ...CHANGE, outcome: 'stalls', link: '?exercise=b' })],
])('a real change to question %s is listed, and the other answers count', async (key, edit) => {
  const book = await bookOf(await sheetOf(await corrected([FIRST], edit)), [perfectResult(await sheetOf(FIRST), 's')]);
  expect(book.notes).toMatchObject([{ kind: 'changed-question', key, result: { student: 's', score: 5 } }]);
});

test('a wrong answer stays wrong when the choices change places', async () => {
  const sheet = await sheetOf(await corrected([FIRST], rewrite(CHOICES.join(''), CHOICES.toReversed().join(''))));
  const book = await bookOf(sheet, [{ ...perfectResult(await sheetOf(FIRST), 's'), answers: { '1.1': '1' } }]);
  expect(book.results[0].marks[0]).toEqual({ verdict: 'wrong', answer: 'Only node 1' });
});

test('a file that was edited by hand needs the earlier file, and marks each answer against its own variant', async () => {
  const [first, edited] = await Promise.all([FIRST, { ...FIRST, items: FIRST.items.with(2, { ...LOGS, points: 10 }) }].map(sheetOf));
  const results = ['a', 'b', 'c'].map((student) => perfectResult(first, student));
  expect((await bookOf(edited, results)).results).toEqual([]);
  const book = await bookOf(edited, results, await versionsOf(edited.assignment, [FIRST], fetchProgram));
  expect(book.results.map(({ score }) => score)).toEqual([14, 14, 14]);
  expect(await versionsOf({ ...edited.assignment, seed: 8 }, [FIRST], fetchProgram)).toEqual({});
});

const verdictsOn = (book, key) => book.results.map(({ marks }) => marks[book.sheet.tasks.findIndex((task) => task.key === key)].verdict);

test.each([
  ['1.1', swapKey, ['1', '2']],
  ['5.1', (items) => items.with(4, { ...CHANGE, outcome: 'stalls' }), ['stalls', 'unsafe']],
])('a corrected key of question %s regrades the answers to every earlier version', async (key, edit, answers) => {
  const second = await corrected([FIRST], rewrite('Look.', 'Compare.'));
  const sheet = await sheetOf(await corrected([FIRST, second], edit));
  for (const earlier of await Promise.all([FIRST, second].map(sheetOf))) {
    const results = answers.map((answer, at) => ({ ...emptyResult(earlier, `s${at}`, ''), answers: { [key]: answer } }));
    const book = await bookOf(sheet, results);
    expect([verdictsOn(book, key), book.notes]).toEqual([['right', 'wrong'], []]);
  }
});

test('a command that changes the correct choice after the question makes it a changed question', async () => {
  const lesson = (command) => ({
    type: 'lesson',
    source: `scenario: Later\nsteps:\n  when agreed: scene "Calm": Look.\n  ask "Will there be a leader?"\n  choice "Yes" if count("leader") == 1\n  choice "No" if no leader\n  ${command}\n  scene "Answer": See.\n`,
  });
  const first = { ...SAMPLE, items: [lesson('crash follower')] };
  const sheet = await sheetOf(await corrected([first], () => [lesson('crash leader')]));
  const before = await sheetOf(first);
  expect([before, sheet].map(({ questions }) => questions['1.1'].right)).toEqual([[0], [1]]);
  expect((await bookOf(sheet, [perfectResult(before, 's')])).notes).toMatchObject([{ kind: 'changed-question', key: '1.1' }]);
});

test('a result of version 2 does not describe its runs, and is regraded with the help of its assignment', async () => {
  const second = await corrected([FIRST], rewrite('Look.', 'Compare.'));
  const sheet = await sheetOf(await corrected([FIRST, second], swapKey));
  const result = emptyResult(await sheetOf(second), 's', '');
  const questions = Object.fromEntries(Object.entries(result.questions).map(([key, { run, ...identity }]) => [key, identity]));
  const stored = { ...result, version: 2, questions, answers: { '1.1': '1' } };
  expect((await bookOf(sheet, [stored])).notes).toMatchObject([{ kind: 'changed-question', key: '1.1' }]);
  const book = await bookOf(sheet, [stored], await versionsOf(sheet.assignment, [second], fetchProgram));
  expect(verdictsOn(book, '1.1')).toEqual(['right']);
});

test('a question whose key and text are both corrected is regraded once the teacher says that it is the same', async () => {
  const sheet = await sheetOf(await corrected([FIRST], (items) => swapKey(rewrite('electoin', 'election')(items))));
  const first = await sheetOf(FIRST);
  const results = ['1', '2'].map((answer) => ({ ...emptyResult(first, `s${answer}`, ''), answers: { 1.1: answer } }));
  const entries = await Promise.all(results.map((document) => entryOf(sheet, { ok: true, source: document.student, document })));
  const asking = new Gradebook(sheet, entries);
  expect([verdictsOn(asking, '1.1'), asking.corrections]).toMatchObject([['unanswered', 'unanswered'], [{ key: '1.1', isSame: false }]]);
  const book = new Gradebook(sheet, entries, { sameQuestions: [asking.corrections[0].digest] });
  expect([verdictsOn(book, '1.1'), book.notes]).toEqual([['right', 'wrong'], []]);
});
