/** The work store, through the classes that the features use. */
import { expect, test, vi } from 'vitest';
import { FakeStorage } from '../storage.testkit.ts';
import { WorkStore } from './store.ts';
import { assignment, LOGS_ITEM, openTab, resultOf, solutionOf } from './tab.testkit.ts';

/** Version 1 of both formats, as released. */
const DRAFT = { 'flotilla/draft/1x9k2': '{"version":1,"source":"scenario: 选举\\nsteps:\\n","savedAt":1798252800000}' };
const PROGRAMS = {
  'flotilla/own-raft': '{"version":1,"sources":{"own":"// mine","two-votes":"// fixed"},"solved":["two-votes"],"selected":"two-votes"}',
};
const sources = (storage) =>
  openTab(storage)
    .lessons.list()
    .map(({ source }) => source)
    .sort();

test('drafts and programs are read and written in the released formats', () => {
  const storage = new FakeStorage();
  const { lessons, programs } = openTab(storage);
  const now = vi.spyOn(Date, 'now').mockReturnValue(1_798_252_800_000);
  lessons.write('1x9k2', 'scenario: 选举\nsteps:\n');
  now.mockRestore();
  programs.edit('own', '// mine');
  programs.edit('two-votes', '// fixed');
  programs.markSolved('two-votes');
  expect(Object.fromEntries(storage.items)).toEqual({ ...DRAFT, ...PROGRAMS });
  expect([sources(storage), openTab(storage).programs.read().solved]).toEqual([['scenario: 选举\nsteps:\n'], ['two-votes']]);
});

test('a value of a later version stays in place, and the edit is reported as unsaved', () => {
  const later = { 'flotilla/own-raft': '{"version":2,"files":[]}', 'flotilla/draft/c': '{"version":2,"source":"x","savedAt":1}' };
  const storage = new FakeStorage(later);
  const { store, programs, lessons } = openTab(storage);
  programs.edit('own', '// new');
  expect(lessons.list()).toEqual([]);
  lessons.remove('c');
  expect([programs.read().sources, programs.hasUnsaved(), store.isBlockedByLaterVersion()]).toEqual([{ own: '// new' }, true, true]);
  expect(Object.fromEntries(storage.items)).toEqual(later);
});

test('a damaged value is moved aside before its key is used, or else stays', () => {
  const storage = new FakeStorage({ 'flotilla/own-raft': '{"version":1,"sources":{"own":' });
  const { programs } = openTab(storage);
  storage.refuses = (key) => key.startsWith('flotilla/damaged/');
  programs.edit('own', '// new');
  expect([programs.hasUnsaved(), [...storage.items.values()]]).toEqual([true, ['{"version":1,"sources":{"own":']]);
  storage.refuses = () => false;
  programs.edit('own', '// newer');
  expect([programs.hasUnsaved(), storage.getItem('flotilla/damaged/1/flotilla/own-raft')]).toEqual([
    false,
    '{"version":1,"sources":{"own":',
  ]);
});

test('a value that could not be opened again is not written', () => {
  const storage = new FakeStorage();
  const { homework } = openTab(storage);
  homework.editDraft(assignment('Week 1'));
  homework.editDraft(assignment('x'.repeat(81)));
  expect([homework.hasUnsaved(), openTab(storage).homework.draft().title]).toEqual([true, 'Week 1']);
});

test('a full storage keeps the last saved text and the page the newest, which is saved once there is space', () => {
  const storage = new FakeStorage(DRAFT);
  const { lessons } = openTab(storage);
  const id = lessons.start('short');
  storage.refuses = () => storage.length > 1;
  lessons.write(id, 'long');
  expect([lessons.isSaved(id), lessons.read(id).source, openTab(storage).lessons.read(id).source]).toEqual([false, 'long', 'short']);
  lessons.remove('1x9k2');
  expect([lessons.isSaved(id), sources(storage)]).toEqual([true, ['long']]);
});

test('without any storage, work lasts as long as the page', () => {
  const { lessons, homework } = openTab(undefined);
  const id = lessons.start('text');
  homework.editDraft(assignment('First'));
  homework.startDraft(assignment('Second'));
  expect([lessons.isSaved(id), lessons.read(id).source, homework.drafts().map(([, { title }]) => title)]).toEqual([
    false,
    'text',
    ['Second', 'First'],
  ]);
  lessons.remove(id);
  expect(lessons.list()).toEqual([]);
});

test('an edit of an outdated text becomes a copy, and a deletion of one is not carried out', () => {
  const storage = new FakeStorage();
  const [first, second] = [openTab(storage), openTab(storage)];
  const id = first.lessons.start('start');
  second.lessons.read(id);
  first.lessons.write(id, 'first');
  second.lessons.write(id, 'second');
  expect([sources(storage), second.lessons.read(id).source, second.store.hasMadeCopy()]).toEqual([['first', 'second'], 'first', true]);
  first.lessons.write(id, 'first again');
  second.lessons.remove(id);
  expect(second.lessons.read(id).source).toBe('first again');
});

test('a draft that another tab has deleted is no longer saved', () => {
  const storage = new FakeStorage(DRAFT);
  const { store, lessons } = openTab(storage);
  expect([lessons.list().length, lessons.isSaved('1x9k2')]).toEqual([1, true]);
  storage.clear();
  store.refresh();
  expect(lessons.isSaved('1x9k2')).toBe(false);
});

test('two tabs edit different programs without a conflict, and the same one with a copy', () => {
  const storage = new FakeStorage(PROGRAMS);
  const [first, second] = [openTab(storage), openTab(storage)];
  second.programs.read();
  first.programs.edit('own', 'first');
  second.programs.edit('two-votes', 'second');
  expect(second.store.hasMadeCopy()).toBe(false);
  first.programs.edit('two-votes', 'first too');
  expect(openTab(storage).programs.read().sources).toEqual({ own: 'first', 'two-votes': 'second', 'copy-1-two-votes': 'first too' });
});

test('any number of assignments are edited side by side, and opening one again makes no copy', () => {
  const storage = new FakeStorage();
  const { homework } = openTab(storage);
  const ids = ['A', 'B', 'C', 'A'].map((title) => homework.startDraft(assignment(title, [LOGS_ITEM])));
  homework.editDraft({ ...homework.draft(ids[1]), due: '2027-01-31' }, ids[1]);
  homework.removeDraft(ids[2]);
  const reloaded = openTab(storage).homework;
  expect([ids[3], reloaded.drafts().length, reloaded.draft(ids[0]).version]).toEqual([ids[0], 2, 1]);
  expect(reloaded.draft(ids[1])).toMatchObject({ title: 'B', due: '2027-01-31', version: 2 });
});

test('the first answer and the shortest solution count, whichever tab gave them', () => {
  const storage = new FakeStorage();
  const [first, second] = [openTab(storage).homework, openTab(storage).homework];
  const student = resultOf('s1');
  first.begin(student);
  second.recordAnswer(student, '1.1', 'a');
  second.recordSolution(student, '2.1', solutionOf(1));
  first.recordAnswer(student, '1.1', 'b');
  first.recordSolution(student, '2.1', solutionOf(2));
  expect(first.latestResult(student)).toMatchObject({ answers: { '1.1': 'a' }, solutions: { '2.1': solutionOf(1) } });
});

test('the store reports saved work, for asking the browser to keep it', () => {
  const storage = Object.assign(new FakeStorage(), { refuses: () => true });
  const onSaved = vi.fn();
  const { lessons } = openTab(storage, new WorkStore(() => storage, onSaved));
  lessons.write('a', 'text');
  expect(onSaved).not.toHaveBeenCalled();
  storage.refuses = () => false;
  lessons.write('a', 'more text');
  expect(onSaved).toHaveBeenCalledOnce();
});
