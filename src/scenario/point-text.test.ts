import { expect, test } from 'vitest';
import { bookmarksOf, printScenarioFile, readScenarioFile, runScenarioFile } from './index.ts';
import { readBookmarks, writeBookmarks } from './link/bookmarks.ts';
import { deflate } from './pack/deflate.ts';
import { inflate } from './pack/inflate.ts';

const SCENE = { frame: 3, name: 'Here', points: [2, { entry: 4 }, { entry: 5, at: 1 }, { link: [1, 3] }, 'progress', { panel: 'why' }] };
const play = (text) => runScenarioFile(readScenarioFile(text).file);

test('a link keeps the subject of a scene', async () => {
  const [[, packed]] = await writeBookmarks([SCENE]);
  expect(readBookmarks([], [packed], inflate).bookmarks).toEqual([SCENE]);
});

test('the stored form of a subject keeps its meaning, and a word of a later release is left out', async () => {
  const stored = '[[3,"Here","","","","node 2,entry 4,entry 5 at 1,link 1 3,progress,later,panel why"]]';
  expect(readBookmarks([], [await deflate(stored)], inflate).bookmarks).toEqual([SCENE]);
});

test('a printed file keeps the subject of a scene', () => {
  const { scenario } = play('scenario: test\nsteps:\n  when leader: crash 1\n');
  expect(bookmarksOf(play(printScenarioFile({ scenario, bookmarks: [SCENE] })).beats)).toEqual([SCENE]);
});
