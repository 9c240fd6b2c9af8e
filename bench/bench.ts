/**
 * The figures that we hold ourselves to, in one run: `npm run bench`. The last ones need a build and a browser.
 * `npm run bench -- --against ff16131` only compares playback with that commit or dist folder, and `--views` with the Cluster view; `--runs 5`: runs of each side;
 * `npm run bench -- --logs` only has the page read 200 MB of Raft's lines;
 * `npm run bench -- --soak 20` only leaves the page alone for so many minutes, and says what it costs after each run;
 * `npm run bench -- --links 100000` only plays so many links by chance, and names those that cost too much; `--from 20000`: beginning with that one.
 */
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { presetLinkLengths, sessionLinkLengths } from '#scenario';
import '../scripts/with-etcd.ts';
import { compareBuilds, compareViews } from './compare-playback.ts';
import { measureCore, printCore } from './core.ts';
import { measureRealStore, measureStore } from './etcd.ts';
import { measureActs } from './first-act.ts';
import { measureFrames, measureInside, measureRegions } from './frame-cost.ts';
import { measureInteractive } from './interactive.ts';
import { measureLinks } from './links.ts';
import { type Kind, measureLogsInPage } from './logs-in-page.ts';
import { measureOpening } from './open-link.ts';
import { measurePage } from './page-bytes.ts';
import type { PlaybackCost } from './playback.ts';
import { measureBreadth, measureChaos, measureCores, measureHistory } from './proof.ts';
import { measureSeek } from './seek.ts';
import { measureLogs } from './server-logs.ts';
import { measureEvents } from './sim-events.ts';
import { soak } from './soak.ts';
import { measureTenMinutes } from './ten-minutes.ts';
import { measureAppends, measureRecovery } from './wal.ts';

const root = resolve('.');

function line(what: string, value: string): void {
  console.log(`${what.padEnd(58)} ${value.padStart(12)}`);
}

function playbackLine(what: string, { cpu, script, framesPerSecond, eventsPerSecond }: PlaybackCost): void {
  line(`  ${what}`, `${cpu.toFixed(1)} (${script.toFixed(1)}) ms; ${framesPerSecond.toFixed(0)}; ${eventsPerSecond.toFixed(1)}`);
}

/** Returns the word after a flag; undefined if the flag is absent. */
function flagValue(flag: string): string | undefined {
  if (!process.argv.includes(flag)) return undefined;
  const value = process.argv[process.argv.indexOf(flag) + 1];
  if (value === undefined || value.startsWith('--')) throw new Error(`${flag} needs a value.`);
  return value;
}

/** Runs the comparisons that the flags ask for. Returns false if one of them is not valid. */
async function comparePlayback(): Promise<boolean> {
  const other = flagValue('--against');
  const runs = flagValue('--runs') ?? '5';
  if (!/^[1-9]\d*$/.test(runs)) throw new Error(`--runs needs a positive whole number, not "${runs}".`);
  if (other === undefined && !process.argv.includes('--views')) throw new Error('--runs needs --against or --views.');
  const areBuildsComparable = other === undefined || (await compareBuilds(root, other, Number(runs)));
  const areViewsComparable = !process.argv.includes('--views') || (await compareViews(root, Number(runs)));
  return areBuildsComparable && areViewsComparable;
}

/** False: one is beyond a bound. */
async function tellLinks(count: number, from = 1): Promise<boolean> {
  const { opened, beyond, millis, touched, kept } = await measureLinks(count, from);
  for (const each of beyond) console.log(`beyond its bounds: ${each}`);
  line(
    `${count.toLocaleString('en')} links by chance, ${opened.toLocaleString('en')} can be read: the slowest event`,
    `${millis.toFixed(0)} ms`,
  );
  line('  messages and links it looks at; what a frame keeps, at most', `${touched}; ${(kept / 1_024).toFixed(0)} KiB`);
  return beyond.length === 0;
}

const WHOLE = { maximumFractionDigits: 0 };

if (['--against', '--views', '--runs'].some((flag) => process.argv.includes(flag))) {
  const isValid = await comparePlayback().catch((error: Error) => console.error(error.message));
  process.exit(isValid ? 0 : 1);
}

const minutes = Number(/--soak (\d+)/.exec(process.argv.join(' '))?.[1] ?? 0);
if (minutes > 0) {
  line('steps so far; heap; elements;', 'ms a picture; databases');
  await soak(root, resolve(root, 'dist'), minutes, (when, { steps, heap, elements, picture, stored }) =>
    line(
      `${when.padEnd(8)} ${steps.toLocaleString('en')}; ${heap.toFixed(1)} MiB; ${elements};`,
      `${picture.toFixed(0)} ms; ${stored.toFixed(1)} MiB`,
    ),
  );
  process.exit();
}

if (process.argv.includes('--logs')) {
  for (const kind of ['storm', 'elections'] satisfies Kind[]) {
    const { seconds, work, before, peak, picture } = await measureLogsInPage(root, resolve(root, 'dist'), kind, 200);
    line(`200 MB of Raft's lines, ${kind}: to the report; of processor`, `${seconds.toFixed(1)}; ${work.toFixed(1)} s`);
    line('  memory of the page before; at most', `${before.toFixed(0)}; ${peak.toFixed(0)} MB`);
    line('  longest time between two pictures', `${picture.toFixed(0)} ms`);
  }
  process.exit();
}
const asked = Number(/--links (\d+)/.exec(process.argv.join(' '))?.[1] ?? 0);
const from = Number(/--from (\d+)/.exec(process.argv.join(' '))?.[1] ?? 1);
if (asked > 0) process.exit((await tellLinks(asked, from)) ? 0 : 1);

console.log(`Node ${process.version}, ${availableParallelism()} cores`);
printCore(measureCore());
const watched = measureEvents(3).eventsPerSecond;
const bare = measureEvents(3, false).eventsPerSecond;
line('events a second, headless, all properties watched', watched.toLocaleString('en'));
line('  without; part of the time that watching takes', `${bare.toLocaleString('en')}; ${Math.round(100 * (1 - watched / bare))} %`);
line('events a second of chaos, both phases', measureChaos(300).toLocaleString('en'));
line(`  times as many on ${availableParallelism()} threads as on one`, (await measureCores(root)).toFixed(2));
line('states a second, breadth first', measureBreadth(200_000).toLocaleString('en'));
line('a history of 10,000 calls of one key, checked', `${measureHistory(10_000).toFixed(1)} ms`);
line('from a link to frame 5,000', `${(await measureOpening(5_000)).toFixed(0)} ms`);
const { named, packed } = await presetLinkLengths();
line('characters of a link, median; largest: presets by name', `${named.median}; ${named.largest}`);
line('  presets written out', `${packed.median}; ${packed.largest}`);
const sessions = await sessionLinkLengths();
line(`  ${sessions.sessions} sessions of five minutes, ${sessions.acts} acts`, `${sessions.median}; ${sessions.largest}`);
line('recovery of 10,000 entries of 100 bytes', `${measureRecovery(10_000).toFixed(1)} ms`);
const store = measureStore(20_000);
line("etcd's store alone: puts; txns a second", `${store.puts.toLocaleString('en', WHOLE)}; ${store.txns.toLocaleString('en', WHOLE)}`);
line('  events a second to 100 watches', store.watchEvents.toLocaleString('en', WHOLE));
const real = await measureRealStore(20_000);
line('  a real etcd here, over HTTP, 128 puts a txn: puts a second', real?.toLocaleString('en', WHOLE) ?? 'not installed');
const { frames, first, last } = await measureTenMinutes();
line(`heap after the first and the tenth minute of play, ${frames} frames`, `${first.toFixed(0)}; ${last.toFixed(0)} MiB`);
const logs = measureLogs(200);
line('logs of a real cluster read, MB a second', logs.read.toFixed(0));
line('  the run and the cause, from the facts of 200 MB', `${logs.judged.toFixed(0)} ms`);
await tellLinks(3_000);
const appends = await measureAppends();
line('log appends a second, each flushed to IndexedDB', appends.wal.toFixed(0));
line('IndexedDB alone, transactions of the same bytes', appends.bare.toFixed(0));
line('IndexedDB alone, transactions of 160 bytes', appends.records.toFixed(0));
line('log appends by IndexedDB of the same bytes', (appends.wal / appends.bare).toFixed(2));
line('bytes of log an entry of 100 bytes, with its hard state', appends.bytesPerEntry.toFixed(0));

const dist = resolve(root, 'dist');
const bytes = measurePage(dist);
if (bytes === undefined) {
  console.log('The page is not built: `npm run build` first.');
} else {
  line('first page, gzip', `${(bytes.first / 1_024).toFixed(1)} KiB`);
  line('first page, script alone, gzip', `${(bytes.script / 1_024).toFixed(1)} KiB`);
  line("a machine's worker, gzip", `${(bytes.worker / 1_024).toFixed(1)} KiB`);
  const { pictured, drawn, interactive } = await measureInteractive(root, dist);
  line('first picture of a first visit, CPU four times slower', `${pictured.toFixed(0)} ms`);
  line('first visit drawn, CPU four times slower', `${drawn.toFixed(0)} ms`);
  line('first visit interactive, CPU four times slower', `${interactive.toFixed(0)} ms`);
  const acts = await measureActs(root, dist);
  line(
    'the first act on a page; later ones; their ratio',
    `${acts.first.toFixed(0)}; ${acts.later.toFixed(0)} ms; ${(acts.first / acts.later).toFixed(1)}`,
  );
  const seek = await measureSeek(root, dist);
  line(`all work of a seek in ${seek.frames} frames, forward; back, p95`, `${seek.forward.toFixed(1)}; ${seek.back.toFixed(1)} ms`);
  line(`heap of the page; with ${seek.frames} frames`, `${seek.heapBefore.toFixed(0)}; ${seek.heapAfter.toFixed(0)} MiB`);
  line(`from a link to frame ${seek.frames}, drawn`, `${seek.opening.toFixed(1)} s`);
  line('playback at a fixed speed: CPU time per animation frame (script);', 'frames a second; events a second');
  for (const cost of await measureFrames(root, dist)) playbackLine(`${cost.nodes} nodes, ${cost.flights} messages in flight`, cost);
  playbackLine('16 regions on 4 nodes', await measureRegions(root, dist));
  for (const cost of await measureInside(root, dist)) playbackLine(`inside a node, layout ${cost.layout}`, cost);
}
