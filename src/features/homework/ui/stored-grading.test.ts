import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FakeStorage } from '#page/storage.testkit.ts';
import { restoreBackup, writeBackup } from '#page/work/backup.ts';
import { WorkStore } from '#page/work/store.ts';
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
  expect(GRADING.codec.parse(golden)).toEqual({ received: FILES, choices: CHOICES });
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
