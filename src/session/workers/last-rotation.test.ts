import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import { lastRotation } from './worker-pool.ts';

test('the newest name of a disk is found again, whatever else was named like it', async () => {
  const names = ['flotilla/me/1', 'flotilla/me/1+2', 'flotilla/me/1+x', 'flotilla/me/1+1e999', 'flotilla/me/2+7'];
  for (const name of names) {
    await new Promise((resolve) => {
      indexedDB.open(name).onsuccess = resolve;
    });
  }
  expect(await lastRotation({ id: 'me', returning: true }, 1)).toBe(2);
  expect(await lastRotation({ id: 'me', returning: true }, 3)).toBe(0);
});
