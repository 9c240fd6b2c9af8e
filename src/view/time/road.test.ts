import { describe, expect, test } from 'vitest';
import { authoredUntil, laboratoryScenes, roadOf } from './road.ts';

const beats = [10, 20, 30].map((frame) => ({ frame, name: `${frame}` }));
const FOR_EVER = Number.MAX_SAFE_INTEGER;

describe('the way through a demonstration', () => {
  test('is that of who has set bookmarks, to the last of them', () => {
    const own = [{ frame: 7, name: 'mine' }];
    expect(roadOf(own, beats, FOR_EVER)).toEqual({ beats: own, tells: FOR_EVER, until: FOR_EVER });
  });

  test('is that of the preset, and ends with its last scene', () => {
    expect(roadOf([], beats, FOR_EVER)).toEqual({ beats, tells: FOR_EVER, until: FOR_EVER });
    expect(roadOf([], beats, 35)).toEqual({ beats, tells: 35, until: 30 });
  });

  test('of a changed preset is the preset’s up to the change', () => {
    expect(roadOf([], beats, 24)).toEqual({ beats: beats.slice(0, 2), tells: 24, until: 20 });
    expect(roadOf([], beats, 20).beats).toHaveLength(2);
  });

  test('is natural where nothing is in common, and where there is no preset', () => {
    expect(roadOf([], beats, 9)).toEqual({ beats: [], tells: -1, until: -1 });
    expect(roadOf([], [], FOR_EVER)).toEqual({ beats: [], tells: -1, until: -1 });
  });
});

test('in the laboratory, only a bookmark with a note replaces the scenes of the preset', () => {
  const framesWith = (bookmark) => laboratoryScenes([bookmark], roadOf([], beats, FOR_EVER)).beats.map(({ frame }) => frame);
  expect(framesWith({ frame: 15, name: '' })).toEqual([10, 20, 30]);
  expect(framesWith({ frame: 15, name: 'Mine' })).toEqual([10, 15, 20, 30]);
  expect(framesWith({ frame: 15, name: 'Mine', note: 'A note.' })).toEqual([15]);
});

test.each([
  ['an unchanged preset', [], Number.MAX_SAFE_INTEGER, undefined],
  ['a changed preset', [], 40, 40],
  ['a preset on another cluster', [], -1, 0],
  ['a changed preset with a bookmark', [{ frame: 90, name: 'here' }], 40, 40],
  ['a changed preset with a note', [{ frame: 90, name: 'here', note: 'Look.' }], 40, 90],
  ['a file with a scene', [{ frame: 90, name: 'here' }], null, 90],
  ['a new cluster with an unnamed bookmark', [{ frame: 90, name: '' }], null, 0],
])('the author’s part of %s', (_, bookmarks, common, expected) => {
  expect(authoredUntil(bookmarks, common)).toBe(expected);
});
