/** Seeded runs in which time is the point: slow links and disks, retries, transfers and failovers, with or without steady writes. */
import { Random } from '#raft';
import { leaderOf, SITE_VERBS, siteCommands } from '#sim';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';

const CLUSTERS = [
  { voters: 3 },
  { algorithm: 'paper', voters: 3 },
  { asyncStorageWrites: true },
  { voters: 3, clientRetries: 2, callTimeout: 300_000 },
  { preVote: true, checkQuorum: true },
  { voters: 3, asyncStorageWrites: true, loss: 50, clientRetries: 2, callTimeout: 300_000 },
  { leaseReads: true, checkQuorum: true, voters: 3 },
];

/** `options` are added to those that the seed chooses. With sites, whole sites fail too. */
export function timedRun(seed, options = {}) {
  const random = new Random(seed, 11);
  const pick = (items) => items[random.below(items.length)];
  const run = new SettlingRun({ ...CLUSTERS[seed % CLUSTERS.length], ...options }, seed);
  const nodes = () => run.world.head.nodes;
  const any = () => pick(nodes()).id;
  const leader = () => leaderOf(run.world.head)?.id ?? 1;
  const read = () => run.give({ type: 'request', node: pick([leader(), any()]), op: { type: 'get', key: 'x' } });
  const pause = (node) => run.give({ type: 'pause', node }).write('p').wait(60_000).give({ type: 'resume', node });
  const faults = [
    () => run.give({ type: 'flush-latency', node: pick([leader(), any()]), micros: pick([1_500, 40_000, 90_000, 400_000]) }),
    () => run.give({ type: 'link', from: leader(), to: any(), both: true, latency: pick([30_000, 60_000]) }),
    () => run.give({ type: 'crash', node: pick([leader(), any()]) }),
    () => run.give(...nodes().flatMap(({ id, health }) => (health === 'down' ? { type: 'restart', node: id } : [])), { type: 'heal-all' }),
    () =>
      run.give({
        type: 'partition',
        groups: Object.values(
          Object.groupBy(
            nodes().map(({ id }) => id),
            (id) => id === leader(),
          ),
        ),
      }),
    () => run.world.setup.algorithm === undefined && run.give({ type: 'transfer-leader', node: leader(), to: any() }),
    () => pause(any()),
    ...(options.sites ? SITE_VERBS : []).map((verb) => () => run.give(...siteCommands(run.world.head, verb, pick(options.sites).nodes))),
  ];
  run.settle();
  if (seed % 3 === 0) run.give({ type: 'write-every', micros: 60_000 }).wait(400_000);
  for (let round = 0; round < 5; round += 1) {
    pick(faults)();
    run.wait(pick([0, 30_000, 400_000]));
    pick([read, () => run.write(`${round}`), () => run.write(`${round}`, any())])();
    run.wait(pick([100_000, 700_000]));
  }
  return run;
}
