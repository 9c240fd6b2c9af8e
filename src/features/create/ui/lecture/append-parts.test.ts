import { afterEach, expect, test, vi } from 'vitest';
import { workStore } from '#page/work/store.ts';
import { FakeStorage } from '#testkit/page/storage';
import { appendParts } from './append-parts.ts';
import { LECTURE, LECTURE_LIMITS, LECTURE_PREFIX } from './lecture.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

const SLIDE = { type: 'slide', title: 'Terms', text: '' };
const partsOf = (id) => workStore.read(LECTURE, LECTURE_PREFIX + id).parts;

afterEach(() => void vi.unstubAllGlobals());

test('parts go to the end of a lecture, up to its limit', () => {
  vi.stubGlobal('localStorage', new FakeStorage());
  expect(appendParts('a', [SLIDE])).toMatchObject({ position: 1, isSaved: true });
  expect(appendParts('a', Array(LECTURE_LIMITS.parts - 1).fill(SLIDE))).toMatchObject({ position: 2, isSaved: true });
  expect(appendParts('a', [SLIDE])).toEqual({ limit: 'parts' });
  expect(partsOf('a')).toHaveLength(LECTURE_LIMITS.parts);
});

test('a lecture that the browser does not store is not reported as saved, and stays in the page', () => {
  vi.stubGlobal('localStorage', undefined);
  expect(appendParts('b', [SLIDE])).toMatchObject({ isSaved: false });
  expect(partsOf('b')).toEqual([SLIDE]);
});
