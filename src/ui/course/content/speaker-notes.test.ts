import { expect, test } from 'vitest';
import { unitSections } from './lectures/files.ts';

const LECTURES = Object.keys(import.meta.glob('./lectures/*.en.md')).map((path) => path.split(/[/.]/).at(-3));

test.each([
  ['en', /main window/i],
  ['zh', /主窗口/],
])('a note in %s that names the key K says that it works in the main window, because the speaker window lacks it', (language, place) => {
  const notes = LECTURES.flatMap((name) => unitSections(name, language).flatMap(({ notes }) => notes.split('\n')));
  const withKey = notes.filter((note) => /\bK\b/.test(note));
  expect(withKey).not.toEqual([]);
  expect(withKey.filter((note) => !place.test(note))).toEqual([]);
});
