import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FakeStorage } from '../storage.testkit.ts';
import { restoreBackup, writeBackup } from './backup.ts';
import { assignment, KINDS, LOGS_ITEM, openTab, resultOf } from './tab.testkit.ts';

/** Never edit this file: it must open in every later release. */
const GOLDEN = readFileSync(new URL('golden/work-v1.json', import.meta.url), 'utf8');
const CLEAN = { ok: true, hasCopies: false, hasDropped: false, hasUnsaved: false };

function tabWith(text: string, storage = new FakeStorage()) {
  const tab = openTab(storage);
  tab.lessons.write('a', text);
  tab.homework.editDraft(assignment(text, [LOGS_ITEM]));
  tab.homework.recordAnswer(resultOf('s1'), '1.1', text);
  tab.homework.recordAnswer(resultOf('s1'), `2.${text.length}`, text);
  tab.programs.edit('own', text);
  return tab;
}

test('different work stays in place and gets a copy, once', () => {
  const file = writeBackup(tabWith('file').store, KINDS);
  const storage = new FakeStorage();
  const { store } = tabWith('browser', storage);
  for (const _ of [1, 2]) expect(restoreBackup(store, KINDS, file)).toMatchObject({ ...CLEAN, hasCopies: true, hasDropped: true });
  const { lessons, homework, programs } = openTab(storage);
  expect(Object.fromEntries(lessons.list().map(({ id, source }) => [id, source]))).toEqual({ a: 'browser', 'copy-1': 'file' });
  expect(homework.drafts().map(([, { title }]) => title)).toEqual(['browser', 'file']);
  expect(homework.result(resultOf('s1')).answers).toEqual({ '1.1': 'browser', '2.7': 'browser', '2.4': 'file' });
  expect(programs.read().sources).toEqual({ own: 'browser', 'copy-1-own': 'file' });
});

test('a full storage is reported, and the file of such a tab has its unsaved work', () => {
  const full = () => Object.assign(new FakeStorage(), { refuses: () => true });
  const file = writeBackup(tabWith('unsaved', full()).store, KINDS);
  const { store, programs } = openTab(full());
  expect([restoreBackup(store, KINDS, file).hasUnsaved, programs.read().sources]).toEqual([true, { own: 'unsaved' }]);
});

test('values that this version cannot read travel in the file, and replace nothing', () => {
  const unreadable = { 'flotilla/own-raft': '{"version":2}', 'flotilla/draft/b': '{', 'flotilla/damaged/1/flotilla/draft/c': '[' };
  const file = writeBackup(openTab(new FakeStorage(unreadable)).store, KINDS);
  const storage = new FakeStorage();
  const { store, programs } = openTab(storage);
  programs.edit('own', 'mine');
  const before = storage.getItem('flotilla/own-raft');
  expect(restoreBackup(store, KINDS, file)).toMatchObject(CLEAN);
  expect(Object.fromEntries(storage.items)).toEqual({
    ...unreadable,
    'flotilla/own-raft': before,
    'flotilla/damaged/1/flotilla/own-raft': '{"version":2}',
  });
});

const golden = JSON.parse(GOLDEN);
const changed = (changes: object) => JSON.stringify({ ...golden, ...changes });
const withItem = (key: string, text: string) => changed({ items: [...golden.items, { key, text }] });

test.each([
  ['text', 'hello', { code: 'not-backup' }],
  ['other JSON', 'null', { code: 'not-backup' }],
  ['a cut file', GOLDEN.slice(0, -20), { code: 'not-json' }],
  ['a later file', changed({ version: 4, items: {} }), { code: 'later-version' }],
  ['damaged progress', changed({ version: 2, progress: { a: 'b' } }), { code: 'damaged', part: 'progress.a' }],
  ['a later item', withItem('flotilla/draft/z', '{"version":2}'), { code: 'later-version' }],
  ['a missing field', changed({ items: undefined }), { code: 'damaged', part: 'items' }],
  ['a damaged item', withItem('flotilla/draft/z', '{'), { code: 'damaged', part: 'flotilla/draft/z' }],
  ['a setting', withItem('flotilla/theme', 'dark'), { code: 'damaged', part: 'flotilla/theme' }],
  ['an unreadable setting', changed({ unreadable: [{ key: 'other', text: '' }] }), { code: 'damaged', part: 'other' }],
  [
    'a result under another id',
    withItem('flotilla/homework/work/0123456789abcdef/s2', JSON.stringify(resultOf('s1'))),
    { code: 'damaged', part: 'flotilla/homework/work/0123456789abcdef/s2' },
  ],
])('%s is refused, and nothing is restored', (_, file, problem) => {
  const storage = new FakeStorage();
  expect([restoreBackup(openTab(storage).store, KINDS, file), storage.length]).toEqual([{ ok: false, problem }, 0]);
});
