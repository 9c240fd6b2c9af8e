/** Measures CPU time and memory of a run that keeps all its frames, at the usual size and at ten times the length and the cluster size. */
import { DEFAULT_SETUP, LocalRun, leaderOf } from '#sim';
import { type Context, collectGarbage, cpuMillis, type Figure, figure } from './benchmark.ts';

const NODES = 5;
const EVENTS = 10_000;
/** Events between two writes, per node. A write causes events on every node, so this keeps the mix of events alike at each size. */
const EVENTS_PER_WRITE = 20;

function play(voters: number, events: number): LocalRun {
  const run = new LocalRun({ ...DEFAULT_SETUP, voters }, 1);
  for (let write = 0; run.head.number < events; write++) {
    const leader = leaderOf(run.head);
    if (leader !== undefined) run.act({ type: 'request', node: leader.id, op: { type: 'put', key: `k${write % 8}`, value: `${write}` } });
    const target = Math.min(events, run.head.number + EVENTS_PER_WRITE * voters);
    run.runTo(target);
    if (run.head.number < target) throw new Error(`The run ended after ${run.head.number} events.`);
  }
  if (run.head.violations.length > 0) throw new Error('The run violates a property.');
  return run;
}

function retainedMiB(): number {
  collectGarbage();
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return (heapUsed + arrayBuffers) / 2 ** 20;
}

function measureSize(nodes: number, events: number): readonly Figure[] {
  const before = retainedMiB();
  const start = cpuMillis();
  const run = play(nodes, events);
  const millis = cpuMillis() - start;
  const memory = retainedMiB() - before;
  const size = `${nodes} nodes, ${events.toLocaleString('en')} events`;
  // Reading the run last keeps it alive during the collection above.
  const commit = leaderOf(run.head)?.commit ?? 0;
  return [figure(`${size}: CPU time`, millis, 'ms'), figure(`${size}: memory`, memory, 'MiB'), figure(`${size}: commit index`, commit)];
}

export function benchmark({ isSmoke }: Context): readonly Figure[] {
  const events = isSmoke ? 300 : EVENTS;
  // Warms up the compiler.
  play(NODES, 5 * events);
  return [NODES, 10 * NODES].flatMap((nodes) => [events, 10 * events].flatMap((length) => measureSize(nodes, length)));
}
