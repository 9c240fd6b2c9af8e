/** A stored question gets the premise that its key assumes, and keeps its identity. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FakeStorage } from '#page/storage.testkit.ts';
import { WorkStore } from '#page/work/store.ts';
import { fetchProgram } from '#programs';
import { StoredHomework } from '../ui/stored-homework.ts';
import { readJson, writeDocument } from './documents.ts';
import { entryOf } from './entry.ts';
import { Gradebook } from './gradebook.ts';
import { sheetOf } from './homework.testkit.ts';
import { emptyResult, worksheetOf } from './worksheet.ts';

const golden = (name) => readJson(readFileSync(new URL(`golden/${name}.json`, import.meta.url), 'utf8')).document;
const ASSIGNMENT = golden('assignment-in-flight-2.0.0');
const OLD_RESULT = golden('result-in-flight-2.0.0');
const sheet = await sheetOf(ASSIGNMENT);
const textsOf = ({ tasks }) => tasks.map(({ question }) => question.text);

async function notesOn(document, decisions, graded = sheet) {
  const book = new Gradebook(graded, [await entryOf(graded, { ok: true, source: 'a.json', document })], decisions);
  return book.notes.map(({ kind, key }) => `${kind} ${key}`);
}

test('entries in flight and faults add a premise, unless the text states it; heartbeats add none', async () => {
  expect(textsOf(sheet)).toEqual([
    'Suppose that the messages in flight are lost. Which future leaders will have entry 2 (term 1) of the leader?',
    'Suppose that the messages in flight are lost, and that node 5 stays down. Which future leaders will have it now?',
    'Suppose that node 5 stays down. And once the leader has committed it?',
    'Suppose that node 5 stays down. And now, while heartbeats are on their way?',
  ]);
  const [first, , , last] = textsOf(await worksheetOf(ASSIGNMENT, 'zh', fetchProgram));
  expect([first.startsWith('假设传输中的消息全部丢失。'), last]).toEqual([true, textsOf(sheet)[3]]);
});

test('the fingerprint, the identities and the keys are those of 2.0.0', async () => {
  expect([sheet.fingerprint, sheet.questions]).toEqual([OLD_RESULT.assignment, OLD_RESULT.questions]);
  const { marks } = await entryOf(sheet, { ok: true, source: 'a.json', document: OLD_RESULT });
  expect(marks.map(({ verdict }) => verdict)).toEqual(Array(4).fill('right'));
});

test('a question that may have been answered without its premise is listed until it is dropped', async () => {
  expect(await notesOn(OLD_RESULT)).toEqual(['no-premise 1.1', 'no-premise 1.2', 'no-premise 1.3']);
  expect(await notesOn(OLD_RESULT, { dropped: ['1.1', '1.3'] })).toEqual(['no-premise 1.2']);
});

test('a result says which answers were given with the premise, also in a corrected version', async () => {
  const storage = new FakeStorage();
  const stored = new StoredHomework(new WorkStore(() => storage));
  const begun = { ...emptyResult(sheet, '1001', 'Ann'), answers: { 1.1: '1' } };
  stored.adopt(begun);
  for (const key of ['1.1', '1.2', '1.3']) stored.recordAnswer(begun, key, '1', true);
  const result = readJson(writeDocument(stored.result(begun))).document;
  expect(result).toEqual(golden('result-v4'));
  expect(await notesOn(result)).toEqual(['no-premise 1.1']);
  const moved = await sheetOf({
    ...ASSIGNMENT,
    items: [{ type: 'change', text: 'x', outcome: 'unsafe', link: '?a' }, ...ASSIGNMENT.items],
  });
  expect(await notesOn(result, {}, moved)).toEqual(['no-premise 2.1']);
});
