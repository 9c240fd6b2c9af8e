import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FakeStorage } from '#page/storage.testkit.ts';
import { restoreBackup, writeBackup } from '#page/work/backup.ts';
import { WorkStore } from '#page/work/store.ts';
import { fetchProgram } from '#programs';
import { sheetOf } from '../core/homework.testkit.ts';
import { entryOf, keyChangeOf } from '../core/index.ts';
import { outcomeOf } from './outcome.ts';
import { GRADING, StoredGradings } from './stored-grading.ts';

const open = (storage) => new StoredGradings(new WorkStore(() => storage));
const result = (source, student = 's1') => ({
  source,
  ok: true,
  document: {
    format: 'flotilla-result',
    version: 1,
    assignment: '0123456789abcdef',
    title: '',
    student,
    name: '',
    answers: {},
    solutions: {},
  },
});
const table = (bytes) => ({ source: 'list.csv', ok: false, problem: { code: 'not-homework' }, table: bytes });
const FILES = [result('a.json'), table(Uint8Array.of(0, 65, 128, 159, 255)), { source: 'b.pdf', ok: false, notSearched: 'pdf' }];
const CHOICES = { dropped: ['1.1'], preferred: ['a.json'], column: 'Quiz' };
const sourcesOf = ({ received }) => received.map(({ source }) => source);

test('files and decisions survive a reload, for each assignment, until they are cleared', () => {
  const storage = new FakeStorage();
  const gradings = open(storage);
  gradings.add('one', FILES);
  gradings.choose('one', CHOICES);
  gradings.add('two', [result('c.json')]);
  expect(open(storage).read('one')).toEqual({ received: FILES, choices: CHOICES });
  gradings.clear('one');
  expect([open(storage).fingerprints(), storage.length]).toEqual([['two'], 1]);
});

test('a stored grading of version 1 opens, and a damaged one does not', () => {
  const golden = readFileSync(new URL('../core/golden/grading-v1.json', import.meta.url), 'utf8');
  expect(GRADING.codec.parse(golden)).toEqual({ received: FILES.with(1, { ...FILES[1], isLegacyTable: true }), choices: CHOICES });
  expect(() => GRADING.codec.parse(golden.replace('"pdf"', '"other"'))).toThrow();
});

test('a result that is dropped again is not added twice, and another with its name is numbered', () => {
  const gradings = open(new FakeStorage());
  for (const student of ['s1', 's1', 's2', 's2']) gradings.add('one', [result('a.json', student)]);
  expect(sourcesOf(gradings.read('one'))).toEqual(['a.json', 'a.json [2]']);
});

test('two tabs keep the files and decisions of both', () => {
  const storage = new FakeStorage();
  const [first, second] = [open(storage), open(storage)];
  first.add('one', FILES);
  second.read('one');
  first.choose('one', { dropped: ['1.1'] });
  second.add('one', [result('c.json')]);
  const stored = open(storage).read('one');
  expect([sourcesOf(stored), stored.choices]).toEqual([['a.json', 'list.csv', 'b.pdf', 'c.json'], { dropped: ['1.1'] }]);
});

test('files over the limit are graded but not called saved, and what was stored stays', () => {
  const storage = new FakeStorage();
  const gradings = open(storage);
  gradings.add('one', [result('a.json')]);
  gradings.add('one', [table(new Uint8Array(2_000_000).fill(65))]);
  expect([gradings.isSaved('one'), sourcesOf(gradings.read('one'))]).toEqual([false, ['a.json', 'list.csv']]);
  expect(sourcesOf(open(storage).read('one'))).toEqual(['a.json']);
});

test('a grading over the limit is in the backup, and clearing it can be undone', () => {
  const [here, there] = [new FakeStorage(), new FakeStorage()].map((storage) => new WorkStore(() => storage));
  const gradings = new StoredGradings(here);
  gradings.add('one', [result('a.json'), table(new Uint8Array(2_000_000).fill(65))]);
  const undo = here.undoable(() => gradings.clear('one'));
  expect(gradings.fingerprints()).toEqual([]);
  undo();
  expect(restoreBackup(there, [GRADING], writeBackup(here, [GRADING]))).toMatchObject({ ok: true, hasUnsaved: true });
  expect(sourcesOf(new StoredGradings(there).read('one'))).toEqual(['a.json', 'list.csv']);
  expect(JSON.parse(writeBackup(here, [GRADING], true)).items).toEqual([]);
});

const goldenFile = (name) => readFileSync(new URL(`../core/golden/${name}`, import.meta.url));

async function outcomeFor({ received, choices }) {
  const sheet = await sheetOf(JSON.parse(goldenFile('grading-assignment.json')));
  return outcomeOf(sheet, received, await Promise.all(received.map((each) => entryOf(sheet, each))), choices);
}

async function firstHeld(grading) {
  const { book } = await outcomeFor(grading);
  return { held: book.held, confirmation: book.confirmations(book.held[0].result, book.held[0].likely)[0] };
}

test('stored confirmations apply, also to another grading until they are cleared', async () => {
  const storage = new FakeStorage();
  storage.setItem('flotilla/homework/grading/old', `${goldenFile('grading-v2-confirmed.json')}`);
  const { book } = await outcomeFor(open(storage).read('old'));
  expect([...book.listed].map(([{ id }, { source }]) => `${id} ${source}`)).toEqual(['1001 ann.json', '1002 sunny.json']);
  expect(book.held).toEqual([]);
  const gradings = open(storage);
  expect(gradings.confirmedOutside('new')).toHaveLength(2);
  gradings.clear('old');
  expect(open(storage).confirmedOutside('new')).toEqual([]);
});

test('a stored choice to grade with a lesson’s copy covers that correction, and no further one', async () => {
  const stored = GRADING.codec.parse(`${goldenFile('grading-v2-kept-copies.json')}`);
  const [{ source: copy }] = JSON.parse(goldenFile('grading-kept-copies-assignment.json')).items;
  const corrected = copy.replace('"Two" correct', '"Two" wrong').replace('"Three" wrong', '"Three" correct');
  const digestOf = async (source) => (await keyChangeOf(0, copy, source, fetchProgram)).digest;
  expect(stored.choices.keptCopies).toEqual([await digestOf(corrected)]);
  expect(stored.choices.keptCopies).not.toContain(await digestOf(corrected.replace('n == leader', 'n != leader')));
  expect(GRADING.codec.parse(GRADING.codec.format(stored))).toEqual(stored);
});

test('the confirmations of two tabs are combined', () => {
  const gradingWith = (...students) => ({ received: [], choices: { confirmed: students.map((student) => ({ student, name: 'Sunny' })) } });
  expect(GRADING.merge(gradingWith('1', '2'), gradingWith('1', '3'), gradingWith('1')).value).toEqual(gradingWith('1', '2', '3'));
});

test.each([
  ['grading-v1-windows-1252.json', 'grading-v1-windows-1252-download.csv', 'Zoë Lefèvre'],
  ['grading-v1-gbk.json', 'grading-v1-gbk-download.csv', '李娜'],
  ['grading-v2.json', 'grading-v1-gbk-download.csv', '李娜'],
])('the class list in %s keeps its matches, decisions and bytes, also after it is stored again', async (name, download, student) => {
  const stored = GRADING.codec.parse(`${goldenFile(name)}`);
  for (const grading of [stored, GRADING.codec.parse(GRADING.codec.format(stored))]) {
    const { held, confirmation } = await firstHeld(grading);
    expect(held).toMatchObject([{ result: { source: 'b.json' }, likely: { name: student } }]);
    const { book, filled } = await outcomeFor({ ...grading, choices: { ...grading.choices, confirmed: [confirmation] } });
    expect([...book.listed].map(([{ id }, { source }]) => `${id} ${source}`).sort()).toEqual(['101 a.json', '102 b.json', '103 c.json']);
    expect(Buffer.from(filled.bytes)).toEqual(goldenFile(download));
  }
});

test.each(['1.10.0', '2.0.0'])(
  'the decisions that %s stored still give each row its score, although some results are now separate',
  async (release) => {
    const { book } = await outcomeFor(GRADING.codec.parse(`${goldenFile(`grading-decisions-${release}.json`)}`));
    expect([...book.listed].map(([{ id }, { source, score }]) => `${id} ${source} ${score}`).sort()).toEqual([
      '1001 ann.json 2',
      '1002 sunny.json 1',
      '1004 dee.json 2',
      '1005 eddie.json 2',
      '1006 florence.json 2',
      '1007 gus.json 2',
      '1008 hal.json 2',
    ]);
    expect(book.results).toHaveLength(9);
  },
);

test('a new list in a code page is refused, also after a reload, but the stored one may be dropped again', async () => {
  const stored = `${goldenFile('grading-v1-gbk.json')}`;
  const files = GRADING.codec.parse(stored).received.map(({ isLegacyTable, ...file }) => file);
  const storage = new FakeStorage();
  storage.setItem('flotilla/homework/grading/old', stored);
  for (const fingerprint of ['old', 'new']) open(storage).add(fingerprint, files);
  expect((await outcomeFor(open(storage).read('new'))).problem).toEqual({ code: 'not-unicode' });
  expect((await outcomeFor(open(storage).read('old'))).filled.column).toBe('作业');
});

test('a list that version 1 holds in UTF-16 without a byte order mark stays so', async () => {
  const stored = JSON.parse(goldenFile('grading-v1-gbk.json'));
  stored.received[3].table = Buffer.from('学号,姓名,作业\r\n101,张伟,\r\n', 'utf16le').toString('latin1');
  const { filled } = await outcomeFor(GRADING.codec.parse(JSON.stringify(stored)));
  expect(Buffer.from(filled.bytes).toString('utf16le')).toBe('学号,姓名,作业\r\n101,张伟,10\r\n');
});
