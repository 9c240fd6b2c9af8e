import { describe, expect, test } from 'vitest';
import { authoredUntil, laboratoryScenes, sceneSequenceOf } from './scene-sequence.ts';

const beats = [10, 20, 30].map((frame) => ({ frame, name: `${frame}` }));
const FOR_EVER = Number.MAX_SAFE_INTEGER;

describe('the way through a demonstration', () => {
  test('is that of who has set bookmarks, to the last of them', () => {
    const own = [{ frame: 7, name: 'mine' }];
    expect(sceneSequenceOf(own, beats, FOR_EVER)).toEqual({ beats: own, lastDescribedFrame: FOR_EVER, until: FOR_EVER });
  });

  test('is that of the preset, and ends with its last scene', () => {
    expect(sceneSequenceOf([], beats, FOR_EVER)).toEqual({ beats, lastDescribedFrame: FOR_EVER, until: FOR_EVER });
    expect(sceneSequenceOf([], beats, 35)).toEqual({ beats, lastDescribedFrame: 35, until: 30 });
  });

  test('of a changed preset is the preset’s up to the change', () => {
    expect(sceneSequenceOf([], beats, 24)).toEqual({ beats: beats.slice(0, 2), lastDescribedFrame: 24, until: 20 });
    expect(sceneSequenceOf([], beats, 20).beats).toHaveLength(2);
  });

  test('is natural where nothing is in common, and where there is no preset', () => {
    expect(sceneSequenceOf([], beats, 9)).toEqual({ beats: [], lastDescribedFrame: -1, until: -1 });
    expect(sceneSequenceOf([], [], FOR_EVER)).toEqual({ beats: [], lastDescribedFrame: -1, until: -1 });
  });
});

test('in the laboratory, only a bookmark with a note replaces the scenes of the preset', () => {
  const framesWith = (bookmark) => laboratoryScenes([bookmark], sceneSequenceOf([], beats, FOR_EVER)).beats.map(({ frame }) => frame);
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
