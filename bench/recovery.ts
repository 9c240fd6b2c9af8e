/** Measures the recovery of a write-ahead log. */
import { Disk, recover, WAL } from '#wal';
import { type Context, cpuMillis, type Figure, figure } from './benchmark.ts';

/** Milliseconds to recover `records` entries of 100 bytes, the fastest of five times. */
export function measureRecovery(records: number): number {
  const options = { segmentBytes: 64 * 1_024 * 1_024 };
  const disk = new Disk();
  const made = WAL.create(disk, { ...options, metadata: undefined });
  if (!made.ok) throw new Error(made.failure.text);
  const data = new Uint8Array(100).fill(0x78);
  for (let index = 1; index <= records; index += 1) {
    made.wal.save({ term: 1, vote: 1, commit: index - 1 }, [{ type: 'EntryNormal', typeSet: true, term: 1, index, data }]);
  }
  disk.sync();
  const image = disk.image();
  const times = Array.from({ length: 5 }, () => {
    const copy = Disk.load(image);
    const began = cpuMillis();
    const recovery = recover(copy, options);
    if (!recovery.ok || recovery.entries.length !== records) throw new Error('the log was not recovered');
    return cpuMillis() - began;
  });
  return Math.min(...times);
}

export function benchmark({ isSmoke }: Context): readonly Figure[] {
  return [figure('10,000 entries of 100 bytes: CPU time', measureRecovery(isSmoke ? 100 : 10_000), 'ms')];
}
