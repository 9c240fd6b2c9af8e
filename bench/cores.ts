/**
 * Measures the chaos throughput of one thread per core relative to one thread. The two settings alternate every few seconds, because the
 * speed of a shared machine drifts. The worker threads run this module too.
 */
import { availableParallelism } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { chaosRun, STRATEGIES } from '#proof';
import { type Context, type Figure, figure } from './benchmark.ts';

/** Milliseconds until the code is compiled, and of one turn. */
const WARM = 25_000;
const TURN = 3_000;
const PAIRS = 30;

interface Share {
  /** How many threads may run, then what each has made. */
  readonly shared: Int32Array;
  readonly index: number;
}

function work({ shared, index }: Share): void {
  const threads = shared.length - 1;
  for (let i = index; ; i += threads) {
    for (let may = Atomics.load(shared, 0); may <= index; may = Atomics.load(shared, 0)) Atomics.wait(shared, 0, may);
    Atomics.add(shared, 1 + index, chaosRun(1 + i, { strategy: STRATEGIES[i % STRATEGIES.length] ?? 'swarm' }).events);
  }
}

async function gain(warm: number, turn: number, pairs: number): Promise<number> {
  const cores = availableParallelism();
  const shared = new Int32Array(new SharedArrayBuffer(4 * (1 + cores)));
  const start = (index: number) => new Worker(fileURLToPath(import.meta.url), { workerData: { shared, index } satisfies Share });
  const workers = Array.from({ length: cores }, (_, index) => start(index));
  const made = () => shared.reduce((sum, _, i) => (i === 0 ? 0 : sum + Atomics.load(shared, i)), 0);
  /** Events a millisecond while so many may run. */
  const rateOf = async (threads: number, millis: number) => {
    Atomics.store(shared, 0, threads);
    Atomics.notify(shared, 0);
    const [before, began] = [made(), performance.now()];
    do await wait(millis);
    while (made() === before);
    return (made() - before) / (performance.now() - began);
  };
  await rateOf(cores, warm);
  let [one, all] = [0, 0];
  for (let pair = 0; pair < pairs; pair++) {
    one += await rateOf(1, turn);
    all += await rateOf(cores, turn);
  }
  await Promise.all(workers.map((worker) => worker.terminate()));
  return all / one;
}

if (!isMainThread) work(workerData as Share);

export async function benchmark({ isSmoke }: Context): Promise<readonly Figure[]> {
  return [
    figure(`${availableParallelism()} threads relative to one`, await (isSmoke ? gain(10, 10, 1) : gain(WARM, TURN, PAIRS)), 'times'),
  ];
}
