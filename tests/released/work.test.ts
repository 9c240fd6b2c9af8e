/** Users' work in local storage, in backups, and in the links and files of lectures. */
import { expect } from 'vitest';
import { LECTURE, packLecture, readLectureFile, sourceOf, unpackLecture, writeLectureFile } from '#features/create/ui/lecture/lecture.ts';
import { StoredGradings } from '#features/homework/ui/stored-grading.ts';
import { restoreBackup, writeBackup } from '#page/work/backup.ts';
import { titleOf } from '#page/work/drafts.ts';
import { lessonsOf } from '#page/work/lesson-copies.ts';
import { PROGRESS, PROGRESS_KEY } from '#page/work/progress.ts';
import { fragmentParameters, questionsOf, runLesson } from '#scenario';
import { FakeStorage } from '#testkit/page/storage';
import { KINDS, openTab } from '#testkit/page/work/tab';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { savedAttempt } from '#ui/course/lesson/challenge/stored-attempts.ts';
import { browserProfile, golden, storedText, testFormats } from './released.testkit.ts';

const { localStorage: STORED_WORK } = browserProfile('c46ae4a2');
const FINGERPRINT = '038dfea176f2d386';
const LECTURE_FILE = storedText('src/features/create/ui/lecture/golden/lecture-v2.json');
const { format: _format, ...WEEK_4 } = JSON.parse(LECTURE_FILE);

const tabWith = (items) => openTab(new FakeStorage(items));
const lectureAt = (link) => unpackLecture(fragmentParameters(link).get('lecture'));

function storedLecture(id) {
  const { store } = tabWith(JSON.parse(golden('stored-lectures.json')));
  store.upgrade(LECTURE);
  return store.read(LECTURE, `flotilla/lecture/${id}`);
}

/** Restores a backup, checks that a new backup restores the same values, and returns a new tab on the same storage. */
function restore(name) {
  const file = storedText(`src/page/work/golden/${name}`);
  const storage = new FakeStorage({ 'flotilla/theme': 'dark' });
  const report = restoreBackup(openTab(storage).store, KINDS, file);
  const tab = openTab(storage);
  expect(report).toMatchObject({ ok: true, hasCopies: false, hasDropped: false, hasUnsaved: false });
  const [backup, other] = [writeBackup(tab.store, KINDS), openTab(new FakeStorage({}))];
  expect(JSON.parse(backup).items).toEqual(expect.arrayContaining(JSON.parse(file).items));
  expect(restoreBackup(other.store, KINDS, backup).ok).toBe(true);
  expect(writeBackup(other.store, KINDS)).toBe(backup);
  return { ...tab, progress: tab.store.read(PROGRESS, PROGRESS_KEY) };
}

testFormats([
  {
    format: 'lesson draft, version 1',
    open() {
      const [{ source }] = tabWith(STORED_WORK).lessons.list();
      return questionsOf(runLesson(source).run).map(({ text }) => text);
    },
    means: ['Which node will be the next leader?', 'How many votes does a new leader need?'],
  },
  {
    format: 'lecture link, version 1',
    async open() {
      const lecture = lectureAt(golden('lecture-link-v1.txt').trim());
      expect(unpackLecture(await packLecture(lecture))).toEqual(lecture);
      const plays = lecture.parts.map((part) => [part.type, runLesson(sourceOf(part), 'en', WITH_PROGRAMS).ok]);
      return { title: lecture.title, plays: Object.fromEntries(plays), order: plays.map(([type]) => type) };
    },
    means: { title: 'Week 3', plays: { own: true, preset: true, course: true }, order: ['own', 'preset', 'course'] },
  },
  {
    format: 'lecture link, version 2',
    open: () => lectureAt(golden('lecture-link-v2.txt').trim()),
    means: WEEK_4,
  },
  {
    format: 'lecture file, version 2',
    open: async () => JSON.parse(writeLectureFile(unpackLecture(await packLecture(readLectureFile(LECTURE_FILE))))),
    means: JSON.parse(LECTURE_FILE),
  },
  {
    format: 'closing stories in a lecture file, version 2',
    async open() {
      const lecture = readLectureFile(storedText('src/features/create/ui/lecture/golden/lecture-v2-story.json'));
      return unpackLecture(await packLecture(lecture)).parts.map(({ story }) => story);
    },
    means: ['majority', 'read-index'],
  },
  {
    format: 'stored lecture, version 1, takes the text of its draft',
    open: () => storedLecture('l1'),
    means: { version: 2, title: 'Monday', parts: [{ type: 'own', id: 'x1', source: 'corrected' }] },
  },
  {
    format: 'stored lecture, version 2',
    open: () => storedLecture('l2'),
    means: WEEK_4,
  },
  {
    format: 'stored homework',
    open() {
      const { homework } = tabWith(STORED_WORK);
      const { student, name, answers } = homework.lastResult(FINGERPRINT);
      const drafts = homework.drafts().map(([, { title }]) => title);
      return { drafts, handedOut: homework.handedOut(FINGERPRINT).title, student, name, answers };
    },
    means: { drafts: ['Week 3', 'Week 2'], handedOut: 'Week 3', student: 'S 123', name: '张伟', answers: { 1.1: '2' } },
  },
  {
    format: 'stored results of two students with one id',
    open() {
      const { homework } = tabWith(JSON.parse(golden('work-by-name.json')));
      const answersOf = (name) => homework.result({ assignment: FINGERPRINT, student: 's123', name })?.answers;
      return { last: homework.lastResult(FINGERPRINT).name, answers: ['Ann Lee', 'Bo Chen', 'Cy Diaz'].map(answersOf) };
    },
    means: { last: 'Bo Chen', answers: [{ 1.1: '1' }, { 1.1: '2' }, undefined] },
  },
  {
    format: 'stored lecture whose parts record their drafts',
    open() {
      const { store, lessons } = tabWith(JSON.parse(golden('work-by-name.json')));
      const { parts } = store.read(LECTURE, 'flotilla/lecture/l');
      return parts.map(({ id, source }) => lessonsOf(lessons.list(), [{ source, draft: id }])[0]?.id);
    },
    means: [undefined, 'a'],
  },
  {
    format: 'stored grading, version 1',
    open() {
      const text = storedText('src/features/homework/core/golden/grading-v1.json');
      const { store } = tabWith({ [`flotilla/homework/grading/${FINGERPRINT}`]: text });
      const { received, choices } = new StoredGradings(store).read(FINGERPRINT);
      const [result, list, unread] = received;
      return { student: result.document.student, list: [...list.table], unread: unread.notSearched, choices };
    },
    means: {
      student: 's1',
      list: [0, 65, 128, 159, 255],
      unread: 'pdf',
      choices: { dropped: ['1.1'], preferred: ['a.json'], column: 'Quiz' },
    },
  },
  {
    format: 'stored programs, version 1',
    open() {
      const { sources, selected } = tabWith(STORED_WORK).programs.read();
      return { own: sources.own, selected: sources[selected] };
    },
    means: { own: expect.stringContaining('// 我的 Raft'), selected: expect.stringContaining('// My attempt') },
  },
  {
    format: 'backup, version 1',
    open() {
      const { lessons, homework, programs } = restore('work-v1.json');
      return {
        lessons: lessons.list().map(({ source }) => titleOf(source)),
        assignments: homework.drafts().map(([, { title }]) => title),
        handedOut: homework.handedOut(FINGERPRINT).title,
        student: homework.lastResult(FINGERPRINT).name,
        program: programs.read().sources.own,
      };
    },
    means: {
      lessons: ['Who leads?'],
      assignments: ['Week 3', 'Week 2'],
      handedOut: 'Week 3',
      student: '张伟',
      program: expect.stringContaining('// 我的 Raft'),
    },
  },
  {
    format: 'backup, version 2',
    open: () => restore('work-v2.json').progress,
    means: { 'unit-election': -1, 'round/voter': 1, 'voter-1': 3, 'voter-1/1': 2, 'decision/grant': 1 },
  },
  {
    format: 'backup, version 3',
    async open() {
      const { store, progress } = restore('work-v3.json');
      const { scenario, step } = await savedAttempt('24-elect-a-short-log', store);
      return { progress, command: scenario.acts.at(-1).command, step };
    },
    means: { progress: { '24-elect-a-short-log': 0 }, command: expect.objectContaining({ node: 4 }), step: 8 },
  },
]);
