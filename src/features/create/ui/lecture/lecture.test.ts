import { expect, test } from 'vitest';
import { FakeStorage } from '#page/storage.testkit.ts';
import { restoreBackup } from '#page/work/backup.ts';
import { Drafts } from '#page/work/drafts.ts';
import { LESSON_DRAFT } from '#page/work/lesson-copies.ts';
import { WorkStore } from '#page/work/store.ts';
import { LECTURE, packLecture, readLectureFile, unpackLecture, withoutNotes, writeLectureFile } from './lecture.ts';

/** Never edit this payload: it must open in every later release. */
const GOLDEN =
  'TY0xC8IwFIT_SnhzCxadsjs6OxiHkB42GF5CXrRK6X83QSpux913dws9kcVHJj10VHwJIE1n4K721FGyuQjpy0LlnVoSZ662H6t8DVVJfGTXAnFgm33U6uQZhqUgiTas1DyBVYAdkbVqGJShY4ArGA0ZprX7zacMQdkevqXeZSvTP-XqqWCjdoc-xBut1_UD';

test('a refused link names its cause', async () => {
  const lecture = unpackLecture(GOLDEN);
  const own = (length) => ({ parts: [{ type: 'own', id: 'a', source: 'x'.repeat(length) }] });
  expect([GOLDEN.slice(0, 80), '@@'].map(unpackLecture)).toEqual(['cut-off', 'damaged']);
  for (const [change, problem] of [
    [{ version: 3, parts: 'anything' }, 'later-version'],
    [{ parts: [{ type: 'film', id: 'a' }] }, 'damaged'],
    [{ parts: Array(101).fill(lecture.parts[1]) }, 'parts'],
    [{ title: 'x'.repeat(81) }, 'title'],
    [{ parts: [{ type: 'slide', title: '', text: 'x'.repeat(2_001) }] }, 'text'],
    [{ notes: 7 }, 'damaged'],
    [own(1_000_000), 'characters'],
    [own(4_000_000), 'characters'],
  ])
    expect(unpackLecture(await packLecture({ ...lecture, ...change }))).toBe(problem);
});

test.each([
  ['"b"', '"b",', { line: 9 }],
  ['    }', '    },', { line: 10 }],
  ['"T",', '"T", // mine', { line: 4 }],
  ['"b"', '"b\nc"', { line: 9 }],
  ['"a"', '"C:\\wal"', { line: 8 }],
  ['"a"', '“a”', { line: 8 }],
  [/\]\s*\}/, '', { line: 10 }],
  ['2', '"2"', { field: 'version', part: 0 }],
  ['"title": "T",', '', { field: 'title', part: 0 }],
  ['"parts"', '"slides"', { field: 'parts', part: 0 }],
  ['"text"', '"body"', { field: 'text', part: 1 }],
  ['"slide"', '"film"', { field: 'type', part: 1 }],
])('a file with %s changed to %j names the place', (before, after, damage) => {
  const file = writeLectureFile({ version: 2, title: 'T', parts: [{ type: 'slide', title: 'a', text: 'b' }] });
  expect(readLectureFile(file.replace(before, after))).toEqual(damage);
});

/** The work of a browser in which a lesson was edited after it was added to a lecture of version 1. */
const formerWork = (source) => [
  { key: 'flotilla/draft/x1', text: JSON.stringify({ version: 1, source, savedAt: 1 }) },
  { key: 'flotilla/lecture/l1', text: '{"version":1,"title":"Monday","parts":[{"type":"own","id":"x1","source":"as added"}]}' },
];

function storeWith(items) {
  const storage = new FakeStorage();
  for (const { key, text } of items) storage.setItem(key, text);
  return new WorkStore(() => storage);
}

const sourcesIn = (store) => store.list(LECTURE).map(([, { parts }]) => parts[0].source);

test('a stored lecture of version 1 keeps the text that it showed, whatever happens to the lesson', () => {
  const store = storeWith(formerWork('corrected'));
  const drafts = new Drafts(store, LESSON_DRAFT);
  for (const change of [() => drafts.write('x1', 'later'), () => drafts.remove('x1')]) {
    store.upgrade(LECTURE);
    change();
    expect(sourcesIn(store)).toEqual(['corrected']);
  }
  expect(store.unsavedKeys()).toEqual([]);
});

test('a restored lecture has the texts of its file, and the stored one keeps its own', () => {
  const file = JSON.stringify({ format: 'flotilla-work', version: 1, items: formerWork('newer'), unreadable: [] });
  for (const [stored, shown] of [
    [formerWork('older'), 'older'],
    [formerWork('').slice(1), 'as added'],
  ]) {
    const store = storeWith(stored);
    for (const _ of [1, 2]) restoreBackup(store, [LESSON_DRAFT, LECTURE], file);
    expect(sourcesIn(store)).toEqual(['newer', shown]);
  }
});

test('a lecture from a link of version 1 ignores a draft with the id of its part', () => {
  const lecture = unpackLecture(GOLDEN);
  expect(LECTURE.upgrade(lecture, () => formerWork('other')[0].text)).toEqual(lecture);
});

test('a lecture without its notes keeps everything else', () => {
  const slide = { type: 'slide', title: 'Terms', text: 'Text', story: 'one-vote' };
  const lecture = { version: 2, title: 'Voting', text: 'Week 3', parts: [slide, { type: 'preset', id: 'leader-crash' }] };
  const withNotes = { ...lecture, notes: 'Private', parts: lecture.parts.map((part) => ({ ...part, notes: 'Private' })) };
  expect(withoutNotes(withNotes)).toStrictEqual(lecture);
});
