/** Time and memory of a healthy cluster under steady writes, at one length and at ten times that. Frames and key events are kept, as in a session. */
import { LocalRun, Moments, NEW_CLUSTER } from '#sim';
import { type Context, collectGarbage, cpuMillis, type Figure, figure } from './benchmark.ts';

/** "About ten times", with room for garbage collection. */
const MAX_RATIO = 13;

interface Cost {
  readonly millis: number;
  readonly megabytes: number;
  readonly writes: number;
  readonly keyEvents: number;
}

function usedMegabytes(): number {
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 1e6;
}

function measure(seconds: number): Cost {
  const before = usedMegabytes();
  const start = cpuMillis();
  const run = new LocalRun(NEW_CLUSTER, 1);
  const moments = new Moments(NEW_CLUSTER);
  moments.add(run.head, run.act({ type: 'write-every', micros: 50_000 }));
  while (run.head.time < seconds * 1e6) moments.add(run.head, run.step() ?? run.head);
  const millis = cpuMillis() - start;
  const megabytes = usedMegabytes() - before;
  return { millis, megabytes, writes: run.head.steady?.acknowledged ?? 0, keyEvents: moments.keyEvents.frames().length };
}

export function benchmark({ isSmoke }: Context): readonly Figure[] {
  const seconds = isSmoke ? 0.5 : 20;
  // The first run only warms up.
  measure(2 * seconds);
  const short = measure(seconds);
  const long = measure(10 * seconds);
  const ratio = (label: string, value: number): Figure => ({ ...figure(label, value, '×'), isFailure: !isSmoke && value > MAX_RATIO });
  return [
    figure('acknowledged writes of the long run', long.writes),
    figure('key events of the long run', long.keyEvents),
    figure('time of the long run', long.millis, 'ms'),
    figure('memory of the long run', long.megabytes, 'MB'),
    ratio('time at ten times the length', long.millis / short.millis),
    ratio('memory at ten times the length', long.megabytes / short.megabytes),
  ];
}
