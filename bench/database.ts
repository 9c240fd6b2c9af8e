/** The time and memory that the page needs to open a snapshot of etcd and list its first keys. */
import { createHash } from 'node:crypto';
import { appendFileSync, closeSync, createReadStream, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright';
import { keyBucket, metaBucket, writeBolt } from '../src/features/etcd/core/real/bbolt.testkit.ts';
import { type Context, type Figure, figure } from './benchmark.ts';
import { inBrowser } from './in-browser.ts';
import { memoryOf, processOf, workOf } from './logs-in-page.ts';

/** In MB. Most of the peak is garbage that the browser has yet to collect, so its bound shows only that the file is never held whole. */
const MAX_PEAK = 500;
const MAX_RETAINED = 40;
/** Small values make many records, and the index grows with their number. */
const VALUE = 'v'.repeat(256);
const RECORDS_PER_MB = 2_840;

/** Writes a snapshot of about that size in which every key is distinct. */
export async function writeSnapshot(path: string, megabytes: number): Promise<void> {
  const count = Math.ceil(megabytes * RECORDS_PER_MB);
  function* changes() {
    for (let main = 2; main < count + 2; main++) {
      const key = `/registry/pods/default/pod-${(main * 7_919) % 1_000_000_007}`;
      yield { main, sub: 0, isDeletion: false, kv: { key, value: VALUE, createRevision: main, modRevision: main, version: 1, lease: 0n } };
    }
  }
  const file = openSync(path, 'w');
  const buckets = { key: keyBucket(changes()), meta: metaBucket({ consistent_index: count + 4 }) };
  writeBolt((bytes, offset) => writeSync(file, bytes, 0, bytes.length, offset), buckets);
  closeSync(file);
  const hash = createHash('sha256');
  for await (const piece of createReadStream(path)) hash.update(piece);
  appendFileSync(path, hash.digest());
}

/** The heap and the array buffers that survive a garbage collection, in MB. */
async function liveMemoryOf(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  // Array buffers are freed in the background; a second collection waits for that.
  for (let pass = 0; pass < 2; pass++) await session.send('HeapProfiler.collectGarbage');
  const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage');
  return (usedSize + backingStorageSize) / 1e6;
}

export async function measureOpening(
  browser: Browser,
  address: string,
  paths: readonly string[],
  label: string,
): Promise<readonly Figure[]> {
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  page.setDefaultTimeout(600_000);
  await page.goto(`${address}?layout=lab#etcd-put`);
  await page.locator('[data-settled="true"]').waitFor();
  await page.evaluate(() => location.assign('#etcd-files'));
  const input = page.getByLabel('Choose files');
  await input.waitFor({ state: 'attached' });
  const pid = await processOf(browser);
  const liveBefore = await liveMemoryOf(page);
  const [before, began] = [memoryOf(pid), workOf(pid)];
  let peak = before;
  const sampling = setInterval(() => {
    peak = Math.max(peak, memoryOf(pid));
  }, 20);
  try {
    await input.setInputFiles([...paths]);
    await page.getByRole('heading', { name: /^Keys at revision/ }).waitFor();
    const opened = workOf(pid);
    await page.getByRole('columnheader', { name: 'Modified' }).waitFor();
    const listed = workOf(pid);
    const retained = (await liveMemoryOf(page)) - liveBefore;
    return [
      figure(`${label}: CPU time to open`, opened - began, 's'),
      figure(`${label}: CPU time of a listing`, listed - opened, 's'),
      figure(`${label}: memory before`, before, 'MB'),
      { ...figure(`${label}: peak memory`, peak, 'MB'), isFailure: peak > MAX_PEAK },
      { ...figure(`${label}: retained memory`, retained, 'MB'), isFailure: retained > MAX_RETAINED },
    ];
  } finally {
    clearInterval(sampling);
  }
}

export async function benchmark({ root, dist, isSmoke }: Context): Promise<readonly Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-database-'));
  const path = join(folder, 'snapshot.db');
  const figures: Figure[] = [];
  try {
    for (const megabytes of isSmoke ? [1] : [100, 1_000]) {
      await writeSnapshot(path, megabytes);
      figures.push(...(await inBrowser(root, dist, (browser, address) => measureOpening(browser, address, [path], `${megabytes} MB`))));
    }
    return figures;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
