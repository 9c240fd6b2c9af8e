import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recordingFolder } from '#recordings';
import { Disk } from './disk.ts';
import { diskOf } from './golden-format.ts';
import { readLog } from './read.ts';
import { recover } from './recover.ts';
import { created, entries, entry, logOf, METADATA, names, restarted, SEGMENT, snapshot, state } from './wal.testkit.ts';

const SNAP2 = 'snap/0000000000000001-0000000000000002.snap';
const SNAP4 = 'snap/0000000000000001-0000000000000004.snap';

/** A log of six entries, committed up to 5, with snapshots at 2 and 4. */
function withSnapshots(): Disk {
  const { disk, wal } = created();
  wal.save(state(1, 1, 5), entries(1, 1, 6));
  snapshot(disk, wal, 1, 2);
  snapshot(disk, wal, 1, 4);
  disk.sync();
  return disk;
}

test('an empty disk has no log', () => {
  expect(recover(new Disk(), SEGMENT)).toMatchObject({ ok: false, failure: { kind: 'no-log' } });
});

test('a machine starts from the newest snapshot, with the entries after it', () => {
  const found = recover(withSnapshots(), SEGMENT);
  expect(found).toMatchObject({
    ok: true,
    repaired: false,
    metadata: METADATA,
    hardState: state(1, 1, 5),
    snapshot: { data: Uint8Array.of(4) },
  });
  expect(logOf(found)).toBe('1/5 1/6');
});

test('an unreadable snapshot file is set aside, and the one before it is used', () => {
  const disk = withSnapshots();
  disk.damage(SNAP4, 12, Uint8Array.of(0xff));
  const found = recover(disk, SEGMENT);
  expect(found).toMatchObject({ ok: true, snapshot: { metadata: { index: 2 } }, brokenSnapshots: [SNAP4.slice(5)] });
  expect(logOf(found)).toBe('1/3 1/4 1/5 1/6');
  expect(disk.read(`${SNAP4}.broken`)).toBeDefined();
});

test('without any snapshot file the log is read from its beginning, as long as that is there', () => {
  const disk = withSnapshots();
  disk.lose(SNAP2);
  disk.lose(SNAP4);
  expect(logOf(recover(disk, SEGMENT))).toBe('1/1 1/2 1/3 1/4 1/5 1/6');
});

test('a snapshot file that no mark in the log names is not used', () => {
  const { disk, wal } = created();
  wal.save(state(1, 1, 3), entries(1, 1, 3));
  snapshot(disk, wal, 1, 3);
  disk.rename('snap/0000000000000001-0000000000000003.snap', SNAP2);
  disk.sync();
  const found = recover(disk, SEGMENT);
  expect(found.ok && found.snapshot?.metadata.index).toBe(3);
});

test('a received snapshot replaces the log that does not match it, also on the disk', () => {
  const { disk, wal } = created();
  wal.save(state(2, 1, 3), entries(2, 1, 8));
  snapshot(disk, wal, 5, 6, 'received');
  wal.save(state(5, 0, 6), []);
  // etcd's reading would bring 2/7 and 2/8 back, after a snapshot of term 5.
  disk.sync();
  expect(readLog(disk, { term: 5, index: 6 }, 'read').entries).toHaveLength(2);
  const found = restarted(disk);
  expect(found.snapshot?.metadata).toMatchObject({ term: 5, index: 6 });
  expect(logOf(found)).toBe('');
  expect(found.wal.durable.last).toEqual({ term: 5, index: 6 });
});

test('a received snapshot that was not committed before the power cut leaves the old log', () => {
  const { disk, wal } = created();
  wal.save(state(2, 1, 3), entries(2, 1, 8));
  snapshot(disk, wal, 5, 6, 'received');
  const found = restarted(disk);
  expect(found.snapshot).toBeUndefined();
  expect(logOf(found)).toBe('2/1 2/2 2/3 2/4 2/5 2/6 2/7 2/8');
});

test('entries that come with a received snapshot never follow nothing, wherever the power is cut', () => {
  const { disk, wal } = created();
  wal.save(state(2, 1, 2), entries(2, 1, 3));
  disk.sync();
  snapshot(disk, wal, 5, 9, 'received');
  wal.save(state(5, 0, 10), entries(5, 10, 11));
  for (let keep = 0; keep <= disk.unsynced.ops; keep += 1) {
    expect(recover(disk.afterCrash({ keep, tornBytes: 0 }), SEGMENT).ok).toBe(true);
  }
  expect(logOf(restarted(disk))).toBe('5/10 5/11');
});

test('an overwritten end of the log does not come back behind a snapshot', () => {
  const { disk, wal } = created();
  wal.save(state(2, 1, 2), entries(2, 1, 9));
  wal.save(state(4, 0, 2), entries(4, 4, 5));
  wal.save(state(4, 0, 5), []);
  snapshot(disk, wal, 4, 5);
  disk.sync();
  expect(readLog(disk, { term: 4, index: 5 }, 'read').entries).toHaveLength(4);
  expect(logOf(restarted(disk))).toBe('');
});

test('a missing snapshot that replaced the log is noticed', () => {
  const { disk, wal } = created();
  wal.save(state(2, 1, 3), entries(2, 1, 8));
  snapshot(disk, wal, 5, 6, 'received');
  wal.save(state(5, 0, 6), []);
  wal.save(state(5, 0, 7), entries(5, 7, 8));
  disk.sync();
  disk.lose('snap/0000000000000005-0000000000000006.snap');
  expect(recover(disk, SEGMENT).ok).toBe(false);
});

test('a torn tail is cut off once, and said', () => {
  const { disk, wal } = created();
  wal.save(state(1, 1, 0), entries(1, 1, 2));
  disk.sync();
  wal.save(undefined, [entry(1, 3, 60)]);
  const torn = disk.afterCrash({ keep: 0, tornBytes: 40 });
  expect(recover(torn, SEGMENT)).toMatchObject({ ok: true, repaired: true, cut: { file: names(torn)[0], offset: expect.any(Number) } });
  torn.sync();
  expect(recover(torn, SEGMENT)).toMatchObject({ ok: true, repaired: false });
  expect(logOf(recover(torn, SEGMENT))).toBe('1/1 1/2');
});

test('a log that ends within the padding of its last record is not taken for whole', () => {
  const { disk, wal } = created();
  wal.save(undefined, entries(1, 1, 3, 9));
  disk.sync();
  const path = `wal/${names(disk)[0]}`;
  const { buffer = new Uint8Array() } = disk.read(path) ?? {};
  const end = buffer.findLastIndex((byte) => byte !== 0) + 1;
  expect(end % 8).not.toBe(0);
  disk.truncate(path, end);
  expect(recover(disk, SEGMENT)).toMatchObject({ ok: false, failure: { kind: 'not-as-written' } });
});

test('a flipped bit in the middle stops the start, and it is said where', () => {
  const { disk, wal } = created();
  wal.save(state(1, 1, 0), entries(1, 1, 5, 40));
  disk.sync();
  const [name] = names(disk);
  disk.damage(`wal/${name}`, 240, Uint8Array.of(0));
  const found = recover(disk, SEGMENT);
  if (found.ok) throw new Error('accepted');
  expect(found.failure).toMatchObject({
    kind: 'crc-mismatch',
    record: 6,
    type: 2,
    file: '0000000000000000-0000000000000000.wal',
    offset: 192,
    text: expect.stringMatching(/^walpb: crc mismatch/),
  });
});

test('no bit of a record in the middle turns over unnoticed, whichever it is', () => {
  const { disk, wal } = created();
  wal.save(state(1, 1, 0), entries(1, 1, 5, 40));
  disk.sync();
  const path = `wal/${names(disk)[0]}`;
  const whole = disk.read(path)?.buffer.slice(192, 264) ?? new Uint8Array();
  for (let bit = 0; bit < whole.length * 8; bit += 1) {
    const other = Disk.load(disk.image());
    other.damage(path, 192 + (bit >> 3), Uint8Array.of((whole[bit >> 3] ?? 0) ^ (1 << (bit & 7))));
    expect(recover(other, SEGMENT).ok, `bit ${bit & 7} of byte ${bit >> 3}`).toBe(false);
  }
});

test('a length word that was zeroed does not end the log in silence', () => {
  const { disk, wal } = created();
  wal.save(state(1, 1, 0), entries(1, 1, 5, 40));
  disk.sync();
  disk.damage(`wal/${names(disk)[0]}`, 128, new Uint8Array(8));
  expect(recover(disk, SEGMENT)).toMatchObject({ ok: false, failure: { kind: 'data-after-end', offset: 128 } });
});

test('a missing segment is noticed: the first, one in the middle, the newest, all of them', () => {
  const { disk, wal } = created();
  for (let i = 1; i <= 9; i += 1) wal.save(state(1, 1, 0), [entry(1, i, 4_200)]);
  disk.sync();
  const all = names(disk);
  expect(all.length).toBeGreaterThan(3);
  for (const name of all) {
    const other = Disk.load(disk.image());
    other.lose(`wal/${name}`);
    expect(recover(other, SEGMENT).ok).toBe(false);
  }
  for (const name of all) disk.lose(`wal/${name}`);
  expect(recover(disk, SEGMENT)).toMatchObject({ ok: false, failure: { kind: 'newest-segment-missing' } });
});

test('an older whole disk is accepted: nothing on it can tell (the fault is outside the model)', () => {
  const { disk, wal } = created();
  wal.save(state(1, 1, 0), entries(1, 1, 2));
  disk.sync();
  const backup = disk.image();
  wal.save(state(2, 2, 0), entries(2, 3, 4));
  disk.sync();
  expect(logOf(recover(Disk.load(backup), SEGMENT))).toBe('1/1 1/2');
});

// What etcd's own reading accepts in silence, recovery refuses.

const GOLDEN = join(recordingFolder('golden-wal'), 'golden-v3.7');
const DAMAGED: Readonly<Record<string, string>> = {
  '20-torn-mid-record': 'repaired',
  '22-torn-after-length': 'repaired',
  // A whole record follows the zeroed sector: writes reach this disk in order, so no power cut leaves that.
  '23-torn-zero-sector': 'crc-mismatch',
  '25-zero-length-word': 'data-after-end',
  '26-not-torn-bitflip-tail': 'crc-mismatch',
  '28-bitflip-length': 'not-as-written',
  '29-bad-protobuf': 'bad-record',
  '30-unknown-type': 'not-as-written',
  '31-padding-bytes-nonzero': 'not-as-written',
  '40-missing-middle-segment': 'crc-mismatch',
  '41-missing-first-segment': 'no-segment',
  '43-crc-chain-broken': 'crc-mismatch',
  '45-zero-sector-first-segment': 'crc-mismatch',
  '47-missing-later-segment': 'crc-mismatch',
  '50-entry-gap': 'entry-gap',
};

for (const [name, kind] of Object.entries(DAMAGED)) {
  test(`the golden log ${name} is ${kind === 'repaired' ? 'repaired' : `refused as ${kind}`}`, () => {
    const files = new Map<string, Uint8Array>();
    const folder = join(GOLDEN, name, 'wal');
    for (const file of readdirSync(folder)) files.set(`wal/${file}`, new Uint8Array(readFileSync(join(folder, file))));
    const found = recover(diskOf(files), SEGMENT);
    expect(found.ok ? (found.repaired ? 'repaired' : 'accepted') : found.failure.kind).toBe(kind);
  });
}

test('a commit index behind the end of the log is noticed, also where the log had been longer', () => {
  const recovered = [3, 4].map((commit) => {
    const { disk, wal } = created();
    wal.save(state(1, 1, 2), entries(1, 1, 5));
    wal.save(state(2, 1, 2), [entry(2, 3)]);
    wal.save(state(2, 1, commit), []);
    disk.sync();
    return recover(disk, SEGMENT);
  });
  expect(recovered).toMatchObject([{ ok: true }, { ok: false }]);
});
