import { expect, onTestFinished, test, vi } from 'vitest';
import { expiredIds, KEPT_FILES_LIMITS, keepFiles, keptFiles, newFilesId } from './kept-files.ts';

const NOW = Date.parse('2026-12-26T12:00:00Z');

test('only the newest sets of the last day are kept', () => {
  const recent = [0, 1, 2, 3, 4, 5].map((minutes) => newFilesId(NOW - minutes * 60_000));
  expect(expiredIds(recent, NOW)).toEqual([recent[5]]);
  const old = newFilesId(NOW - KEPT_FILES_LIMITS.age);
  expect(expiredIds([old, newFilesId(NOW - KEPT_FILES_LIMITS.age + 1)], NOW)).toEqual([old]);
});

test('without IndexedDB nothing is kept, and nothing throws', async () => {
  // Test files share a process, and some install a fake IndexedDB.
  vi.stubGlobal('indexedDB', undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  const id = newFilesId();
  expect(await keepFiles(id, [{ path: 'a.log', blob: new Blob(['a']) }])).toBe(false);
  expect(await keptFiles(id)).toBeUndefined();
});
