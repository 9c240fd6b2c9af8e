import { expect, test } from 'vitest';
import type { Entry, HardState, Snapshot } from '#raft';
import { Random } from '#raft';
import { Disk } from './disk.ts';
import { type GroupLog, SharedLog } from './shared-log.ts';

const OPTIONS = { segmentBytes: 1_024, metadata: Uint8Array.of(8, 1) };
const REGIONS = [1, 2, 3, 4, 5, 6] as const;

const entry = (term: number, index: number, text: string): Entry => ({
  type: 'EntryNormal',
  term,
  index,
  data: new TextEncoder().encode(text),
  typeSet: false,
});

function opened(disk: Disk): SharedLog {
  const result = SharedLog.open(disk, OPTIONS);
  return result.ok ? result.log : expect.unreachable(result.failure.text);
}

const plain = ({ hardState, entries, snapshot }: GroupLog) => ({ hardState, entries, snapshot });
const all = (log: SharedLog) => REGIONS.map((region) => plain(log.of(region)));

/** Groups that write, overwrite, take snapshots and get them; region 4 writes once and then never again. `seen` is told after every step. */
function work(log: SharedLog, seen: () => void): void {
  const random = new Random(7);
  let born = 4;
  log.save(4, { term: 1, vote: 2, commit: 0 }, [entry(1, 1, 'silent')], undefined);
  seen();
  for (let step = 1; step <= 300; step++) {
    const region = 1 + random.below(3);
    const { hardState, entries, snapshot } = log.of(region);
    const first = (snapshot?.metadata.index ?? 0) + 1;
    const last = first + entries.length - 1;
    const state: HardState = { term: hardState.term + random.below(2), vote: 1, commit: hardState.commit };
    const confState = { voters: [1, 2, 3], votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false };
    const taken = (index: number): Snapshot => ({ data: new Uint8Array(20).fill(step), metadata: { confState, index, term: state.term } });
    const what = random.below(12);
    if (what === 0 && entries.length > 2) log.saveSnapshot(region, taken(first + 1));
    else if (what === 2 && step > 100 && entries.length > 2 && born < 6)
      log.saveSplit(region, taken(first + 1), ++born, Uint8Array.of(step));
    else if (what === 1) log.save(region, { ...state, commit: last + 5 }, [], taken(last + 5));
    else log.save(region, state, [entry(state.term, Math.max(first, last + 1 - random.below(3)), `${region} ${step}`)], undefined);
    seen();
  }
}

test('a crash at every operation of the shared log gives every group all that was durable, and nothing in halves', () => {
  const disk = new Disk();
  const log = opened(disk);
  /** What each group had, by the number of operations that it took. */
  const known = new Map<number, ReturnType<typeof all>>([[disk.nextOp, all(log)]]);
  work(log, () => known.set(disk.nextOp, all(log)));
  const steps = [...known.keys()];
  const begun = steps[0] ?? 0;
  const total = disk.nextOp;
  for (let keep = 0; keep <= total - begun; keep++) {
    for (const tornBytes of [0, 24]) {
      const found = all(opened(disk.afterCrash({ keep, tornBytes })));
      const before = steps.findLast((op) => op <= begun + keep) ?? begun;
      const after = steps.find((op) => op > begun + keep) ?? total;
      // A step may take several operations, when a file ends: its one record is there, or it is not.
      const possible = [known.get(before), known.get(after)].map((each) => JSON.stringify(each));
      expect(possible).toContain(JSON.stringify(found));
    }
  }
});

test('one silent group cannot hold the files of all: it is copied out of the oldest', () => {
  const disk = new Disk();
  const log = opened(disk);
  work(log, () => {});
  disk.sync();
  expect(disk.list('wal').length).toBeLessThanOrEqual(6);
  expect(disk.list('wal')[0]).not.toMatch(/^0{16}-/);
  expect(opened(disk).of(4).entries).toEqual([entry(1, 1, 'silent')]);
});

test('a log that was opened again gives up the same files as one that went on, and none that a group needs', () => {
  const [went, again] = [false, true].map((isOpenedAgain) => {
    const disk = new Disk();
    const log = opened(disk);
    work(log, () => {});
    const next = isOpenedAgain ? opened(disk) : log;
    next.purge();
    const kept = all(opened(disk));
    work(next, () => {});
    return { kept, files: disk.list('wal'), all: all(opened(disk)) };
  });
  expect(again).toEqual(went);
});

test('what is durable is said of each group for itself, after the one sync that they share', () => {
  const disk = new Disk();
  const log = opened(disk);
  log.save(1, { term: 2, vote: 1, commit: 0 }, [entry(2, 1, 'a')], undefined);
  const sync = disk.beginFlush();
  log.save(2, { term: 5, vote: 3, commit: 0 }, [entry(5, 1, 'b')], undefined);
  disk.completeFlush(sync.id);
  expect([log.durable(1), log.durable(2)]).toMatchObject([
    { term: 2, last: { index: 1 } },
    { term: 0, last: { index: 0 } },
  ]);
});

test('a region that splits off begins behind entry 5 of term 5, and what its member has voted before stays', () => {
  const log = opened(new Disk());
  const confState = { voters: [1, 2, 3], votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false };
  const border: Snapshot = { data: undefined, metadata: { confState, index: 1, term: 1 } };
  log.save(1, { term: 1, vote: 1, commit: 1 }, [entry(1, 1, 'a'), entry(1, 2, 'b')], undefined);
  log.save(3, { term: 7, vote: 2, commit: 0 }, [], undefined);
  expect([log.saveSplit(1, border, 2, Uint8Array.of(1)), log.saveSplit(1, border, 3, Uint8Array.of(1))]).toEqual([true, true]);
  expect(log.of(1).entries).toEqual([entry(1, 2, 'b')]);
  expect(log.of(2)).toMatchObject({ hardState: { term: 5, vote: 0, commit: 5 }, snapshot: { metadata: { index: 5, term: 5, confState } } });
  expect(log.of(3)).toMatchObject({ hardState: { term: 7, vote: 2, commit: 5 } });
  // It has its keys already: they are not given a second time.
  expect(log.saveSplit(1, border, 3, Uint8Array.of(9))).toBe(false);
  expect(log.of(3).snapshot?.data).toEqual(Uint8Array.of(1));
});

test('a bit that has turned over is found, and the log is not used', () => {
  const disk = new Disk();
  work(opened(disk), () => {});
  disk.sync();
  const path = `wal/${disk.list('wal')[0]}`;
  const old = disk.read(path)?.buffer[200] ?? 0;
  disk.damage(path, 200, Uint8Array.of(old ^ 4));
  expect(SharedLog.open(disk, OPTIONS).ok).toBe(false);
});

test('what follows a damaged record in the newest file is not cut off with it', () => {
  const disk = new Disk();
  const log = opened(disk);
  for (let index = 1; index <= 4; index++) log.save(1, undefined, [entry(1, index, `value ${index}`)], undefined);
  disk.sync();
  const path = `wal/${disk.list('wal')[0]}`;
  const { buffer = new Uint8Array() } = disk.read(path) ?? {};
  const second = Buffer.from(buffer).indexOf('value 2');
  disk.damage(path, second, Uint8Array.of(0x56));
  expect(SharedLog.open(disk, OPTIONS)).toMatchObject({ ok: false, failure: { kind: 'crc-mismatch' } });
});

test('a group that only ever appends has all its entries after many files', () => {
  const disk = new Disk();
  const log = opened(disk);
  const written = Array.from({ length: 200 }, (_, i) => entry(1, i + 1, `value ${i}`));
  for (const each of written) log.save(1, { term: 1, vote: 1, commit: each.index }, [each], undefined);
  disk.sync();
  expect(disk.list('wal')[0]).not.toMatch(/^0{16}-/);
  expect(opened(disk).of(1).entries).toEqual(written);
});
