/** The log of a real etcd 3.4.23 (recorded/), and what that etcd answered when it was asked for its keys at some revisions. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FieldWriter } from '#raft';
import { crc32c, Disk, encodeMetadata, WAL } from '#wal';
import { readAt, storeScene } from '../../view/index.ts';
import { textOfBytes } from '../bytes.ts';
import { encodeEntry } from '../wire/entry.ts';
import { PUT_REQUEST } from '../wire/requests.ts';
import { make } from '../wire/schema.ts';
import type { ReadableFile } from './files.ts';
import { joined, readRealLog } from './log.ts';
import { replay } from './replay.ts';

const NAME = '0000000000000000-0000000000000000.wal';
const RECORDED = new Uint8Array(readFileSync(new URL(`recorded/${NAME}`, import.meta.url)));
/** What `etcdctl get --prefix "" --rev=N` printed. */
const ANSWERED: Readonly<Record<number, string>> = {
  4: 'city Paris fruit apple',
  5: 'city Paris fruit apple lock/a mine',
  6: 'city Oslo fruit apple lock/a mine 城市 奥斯陆',
  7: 'city Oslo lock/a mine 城市 奥斯陆',
  8: 'city Oslo 城市 奥斯陆',
  9: 'city Bern 城市 奥斯陆',
};

/** As in the browser; `size`: with zeros behind the bytes. */
function fileOf(bytes: Uint8Array, { name = NAME, size = bytes.length } = {}): ReadableFile & { readonly most: () => number } {
  let most = 0;
  return {
    name,
    size,
    read: async (offset, length) => {
      most = Math.max(most, offset + length);
      const part = new Uint8Array(length);
      part.set(bytes.subarray(offset, offset + length));
      return part;
    },
    most: () => most,
  };
}

test('every entry is named, and the store at each revision is what the real etcd answered', async () => {
  const log = await readRealLog([fileOf(RECORDED)]);
  expect(log).toMatchObject({ member: 0x1c35_8ac4_2401_f744n, cluster: 0x69e_cbf6_628d_c696n, commit: 16, problem: undefined });
  const { steps, writes, isWhole, hasRights } = replay(log);
  expect([isWhole, hasRights]).toEqual([true, false]);
  expect(steps.map(({ index, asked, revision }) => `${index} ${asked.type} ${revision}`)).toEqual([
    ...['1 members 1', '2 leader 1', '3 name 1', '4 version 1', '5 request 2', '6 request 3', '7 request 4', '8 request 4', '9 request 5'],
    ...['10 request 6', '11 request 7', '12 request 8', '13 request 8', '14 request 8', '15 request 9', '16 request 9'],
  ]);
  expect(steps[0]?.asked).toMatchObject({ change: 'add', member: log.member, peerUrls: ['http://127.0.0.1:31541'] });
  expect(steps[2]?.asked).toEqual({ type: 'name', member: log.member, name: 'm1' });
  expect(steps[3]?.asked).toEqual({ type: 'version', version: '3.4.0' });
  expect(steps.map(({ proposer }) => proposer?.toString(16) ?? '-').join(' ')).toBe(`- -${' f744'.repeat(14)}`);
  expect(steps.at(-1)).toMatchObject({ compacted: 4, refused: undefined });
  for (const [revision, answer] of Object.entries(ANSWERED)) expect(readAt(writes, Number(revision)).flat().join(' ')).toBe(answer);
  const scene = storeScene(writes, steps.at(-1) ?? expect.unreachable());
  expect(scene.rows.map(({ key }) => key)).toEqual(['city', 'fruit', 'lock/a', '城市']);
});

test('of a segment with 64 MB of zeros only the beginning is read', async () => {
  const file = fileOf(RECORDED, { size: 64_000_000 });
  const heard: number[] = [];
  expect((await readRealLog([file], { progress: (bytes) => void heard.push(bytes) })).entries).toHaveLength(16);
  expect(file.most()).toBeLessThan(2_000_000);
  expect(heard).toHaveLength(1);
});

test('what is wrong with files is told, and what stands before it is kept', async () => {
  const problemOf = async (...files: ReadableFile[]) => {
    const { problem, entries } = await readRealLog(files);
    return `${problem?.code} ${problem?.offset} after ${entries.length}`;
  };
  const second = `0000000000000002-0000000000000011.wal`;
  expect(await problemOf(fileOf(RECORDED, { name: 'db' }))).toBe('no-segment 0 after 0');
  expect(await problemOf(fileOf(RECORDED), fileOf(RECORDED, { name: second }))).toBe('missing-segment 0 after 16');
  expect(await problemOf(fileOf(RECORDED), fileOf(RECORDED))).toBe('two-members 0 after 16');
  // Entry 8 begins at 0x340.
  expect(await problemOf(fileOf(RECORDED.slice(0, 0x350)))).toBe('damaged 832 after 7');
  expect(await problemOf(fileOf(RECORDED.with(0x360, 0)))).toBe('damaged 832 after 7');
});

test('several segments are one log; without the first it begins in the middle, and a gap is told', async () => {
  const disk = new Disk();
  const made = WAL.create(disk, { segmentBytes: 4_096, metadata: encodeMetadata({ nodeId: 7, clusterId: 8 }) });
  const { wal } = made.ok ? made : expect.unreachable();
  for (let index = 1; index <= 400; index += 1) {
    const put = make(PUT_REQUEST, { key: 'k', value: `${index}` });
    const entry = { type: 'EntryNormal', term: 1, index, data: encodeEntry(BigInt(index), { put }), typeSet: true } as const;
    wal.save({ term: 1, vote: 7, commit: index - 1 }, [entry]);
  }
  const files = disk.list('wal').map((name) => {
    const { buffer, used, size } = disk.read(`wal/${name}`) ?? expect.unreachable();
    return fileOf(buffer.slice(0, used), { name, size });
  });
  expect(files.length).toBeGreaterThan(3);
  const whole = await readRealLog(files.toReversed());
  expect(whole).toMatchObject({ member: 7n, commit: 399, problem: undefined });
  expect(replay(whole).steps.at(-1)).toMatchObject({ index: 400, revision: 401 });
  expect(whole.states[20]).toEqual({ term: 1, vote: 7n, commit: 20 });
  const { name, bytes } = await joined(whole);
  expect(bytes.length).toBeLessThan(files.reduce((sum, { size }) => sum + size, 0));
  const again = await readRealLog([fileOf(bytes, { name })]);
  expect([again.entries, again.states, again.problem]).toEqual([whole.entries, whole.states, undefined]);
  const later = await readRealLog(files.slice(1));
  expect([later.problem, later.entries.at(-1)?.index, replay(later).isWhole]).toEqual([undefined, 400, false]);
  const gap = await readRealLog(files.filter((_, i) => i !== 1));
  expect(gap.problem).toEqual({ code: 'missing-segment', file: files[2]?.name, offset: 0 });
});

test('entries about users and roles are told, since they may have forbidden a write', () => {
  const writer = new FieldWriter();
  // AuthEnableRequest.
  writer.bytes(1_000, new Uint8Array(0));
  const { steps, hasRights } = replay({ entries: [{ index: 1, term: 1, type: 0, data: writer.take() }] });
  expect([steps[0]?.asked.type, hasRights]).toEqual(['rights', true]);
});

test('a log that begins in the middle is said to; a received snapshot makes one', async () => {
  const { entries } = await readRealLog([fileOf(RECORDED)]);
  const { isWhole, steps, writes } = replay({ entries: entries.slice(4) });
  expect([isWhole, steps.length, writes.length]).toEqual([false, 12, 0]);
  expect(steps[0]).toMatchObject({ index: 5, asked: { request: { put: { key: 'city', value: 'Berlin' } } } });
  // Records: entry 1, a snapshot of all up to 32, entry 33.
  const received = segmentOf([2, '10011801'], [5, '08201002'], [2, '10021821']);
  const log = await readRealLog([fileOf(received)]);
  expect(log).toMatchObject({ problem: undefined, entries: [{ index: 33 }] });
  expect(await readRealLog([fileOf(segmentOf([2, '10011801'], [2, '10021821']))])).toMatchObject({ problem: { code: 'damaged' } });
});

test('an entry may replace entries of a segment that was removed; a snapshot of another term replaces the log', async () => {
  const indexesOf = async (...records: Parameters<typeof segmentOf>) => {
    const { entries, problem } = await readRealLog([fileOf(segmentOf(...records))]);
    return problem ?? entries.map(({ index }) => index);
  };
  expect(await indexesOf([2, '10011809'], [2, '10021807'], [2, '10021808'])).toEqual([7, 8]);
  expect(await indexesOf([2, '10011801'], [2, '10011802'], [5, '08021003'], [2, '10031803'])).toEqual([3]);
  expect(await indexesOf([2, '10011801'], [2, '10011802'], [5, '08021001'], [2, '10031803'])).toEqual([1, 2, 3]);
});

/** Records with these types and contents, in frames and with their checksums. */
function segmentOf(...records: readonly (readonly [number, string])[]): Uint8Array {
  let crc = 0;
  const frames = records.flatMap(([type, hex]) => {
    const data = Uint8Array.from(hex.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));
    crc = crc32c(crc, data, 0, data.length);
    const writer = new FieldWriter();
    writer.number(1, type);
    writer.number(2, crc);
    writer.bytes(3, data);
    const record = writer.take();
    const padding = (8 - (record.length % 8)) % 8;
    return [record.length, 0, 0, 0, 0, 0, 0, padding === 0 ? 0 : 0x80 | padding, ...record, ...new Array<number>(padding).fill(0)];
  });
  return Uint8Array.from(frames);
}

test('no bytes bring it to an exception', async () => {
  const flips = fc.array(fc.tuple(fc.nat(RECORDED.length - 1), fc.nat(255)), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(flips, fc.nat(RECORDED.length), async (changed, end) => {
      const bytes = RECORDED.slice(0, end);
      for (const [at, value] of changed) if (at < end) bytes[at] = value;
      const log = await readRealLog([fileOf(bytes)]);
      replay(log);
      expect(log.entries.length).toBeLessThanOrEqual(16);
    }),
    { numRuns: 150 },
  );
  // With checksums that are right again.
  const { entries } = await readRealLog([fileOf(RECORDED)]);
  await fc.assert(
    fc.property(fc.nat(15), fc.nat(100), fc.nat(255), (which, at, value) => {
      const damaged = entries.map((entry, i) =>
        i === which && at < entry.data.length ? { ...entry, data: entry.data.with(at, value) } : entry,
      );
      const { steps } = replay({ entries: damaged });
      for (const { changes } of steps) for (const { kv } of changes) textOfBytes(kv.key);
    }),
    { numRuns: 1_000 },
  );
});
