/** Seeded runs in which followers stall, messages arrive late, and given logs are repaired. */
import { Random } from '#raft';
import { logsOfTerms } from '#scenario';
import { leaderOf } from '#sim';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';

const GIVEN = logsOfTerms([[1, 1, 4, 4], [1, 1, 2, 2, 3], [1]]);
const CLUSTERS = [
  { voters: 3, snapshotEvery: 2, catchUpEntries: 1 },
  { voters: 3, maxInflightMsgs: 1 },
  { voters: 3, given: GIVEN },
  { voters: 3, given: GIVEN, algorithm: 'paper' },
  { snapshotEvery: 3, catchUpEntries: 1, maxInflightMsgs: 2 },
];

/** One run in three is manual. */
export function replicationRun(seed) {
  const random = new Random(seed, 4);
  const pick = (items) => items[random.below(items.length)];
  const run = new SettlingRun(CLUSTERS[seed % CLUSTERS.length], seed);
  if (seed % 3 === 0) run.give({ type: 'manual', on: true }, { type: 'timeout', node: 1 });
  run.settle();
  const moves = movesOf(run, pick);
  for (let round = 1; round <= 10; round += 1) {
    pick(moves)(round);
    if (random.below(4) > 0) run.settle();
  }
  return run;
}

function movesOf(run, pick) {
  const head = () => run.world.head;
  const leader = () => leaderOf(head())?.id ?? 1;
  const follower = () => pick(head().nodes.filter(({ id }) => id !== leader())).id;
  const write = (round) => run.write(`${round}`);
  const filter = (from, to, types) =>
    run.give({ type: 'filter', from, to, both: false, drop: [], hold: [], [pick(['drop', 'hold'])]: types });
  const onMessage = (type, flights) => flights.length > 0 && run.give({ type, message: pick(flights).id });
  const withStatus = (wanted) => head().flights.filter(({ status }) => status === wanted);
  const ofEtcd = [
    () => run.give({ type: 'snapshot', node: leader() }),
    () => run.give({ type: 'report-unreachable', node: leader(), peer: follower() }),
  ];
  return [
    write,
    write,
    (round) => write(round) && onMessage(pick(['hold', 'drop', 'duplicate']), withStatus('flying')),
    () => onMessage('release', withStatus('held')),
    () => filter(leader(), follower(), pick([['MsgApp'], ['MsgSnap']])),
    () => filter(follower(), leader(), ['MsgAppResp', 'MsgHeartbeatResp']),
    () => run.give({ type: 'heal-all' }),
    () => run.give({ type: head().manual === undefined ? 'heal-all' : 'timeout', node: leader() }),
    () => {
      const { id, health } = head().nodes[follower() - 1];
      run.give({ type: health === 'up' ? 'crash' : 'restart', node: id });
    },
    ...(run.world.setup.algorithm === undefined ? ofEtcd : []),
  ];
}
