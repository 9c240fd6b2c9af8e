import { expect, test } from 'vitest';
import { Disk } from './disk.ts';
import { loadSnapshot, readSnapshotFile, saveSnapshotFile, snapshotFiles } from './snapshot-file.ts';

const confState = { voters: [1], votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false };

test('a snapshot whose data has one flipped bit fails its checksum, and the older snapshot is loaded', () => {
  const disk = new Disk();
  for (const index of [5, 9]) saveSnapshotFile(disk, { data: new Uint8Array(64).fill(index), metadata: { index, term: 1, confState } });
  expect(loadSnapshot(disk)).toMatchObject({ snapshot: { metadata: { index: 9 } }, broken: [] });

  const newest = snapshotFiles(disk).at(-1);
  // Byte 32 lies within the data, so the file can still be parsed.
  disk.write(`snap/${newest}`, 32, Uint8Array.of(8));
  expect(readSnapshotFile(disk, newest)).toBe('snap: crc mismatch');
  expect(loadSnapshot(disk)).toMatchObject({ snapshot: { metadata: { index: 5 } }, broken: [newest] });
});
