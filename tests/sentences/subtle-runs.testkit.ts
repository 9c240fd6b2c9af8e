/** Seeded runs with the faults of links and disks that depose a leader without crashing or isolating it. */
import { Random } from '#raft';
import { isFigure2Command, leaderOf } from '#sim';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';

const CLUSTERS = [
  {},
  { voters: 3 },
  { algorithm: 'paper', voters: 3 },
  { preVote: true },
  { voters: 3, preVote: true, checkQuorum: true },
  { voters: 3, checkQuorum: true },
  { algorithm: 'paper' },
  { voters: 3, learners: 1, segmentBytes: 512 },
  { voters: 3, ticksWaitForDisk: false },
  { voters: 3, asyncStorageWrites: true },
  { voters: 4, loss: 100 },
];

/** Each round gives up to three faults at once. Some of them are harmless, so that a sentence could blame the wrong one. */
export function subtleRun(seed) {
  const random = new Random(seed, 3);
  const pick = (items) => items[random.below(items.length)];
  const run = new SettlingRun(CLUSTERS[seed % CLUSTERS.length], seed);
  run.settle();
  if (seed % 7 === 0) run.give({ type: 'write-every', micros: 50_000 });
  const { harmful, harmless, repair } = movesOf(run, pick);
  for (let round = 1; round <= 3; round += 1) {
    const moves = pick([[harmful], [harmful], [harmless, harmful], [harmless, harmful], [harmful, harmful], [harmless, harmful, harmful]]);
    for (const kinds of moves) {
      pick(kinds)();
      if (random.below(4) === 0) run.settle();
    }
    if (random.below(2) === 0) run.write(`${round}`);
    if (random.below(4) === 0) run.wait(pick([200_000, 280_000, 1_500_000]));
    else run.settle();
    if (round < 3 && random.below(4) > 0) repair();
  }
  return run;
}

function movesOf(run, pick) {
  const { setup } = run.world;
  const head = () => run.world.head;
  const ids = head().nodes.map(({ id }) => id);
  const leader = () => leaderOf(head())?.id ?? pick(ids);
  const followers = (of = leader()) => ids.filter((id) => id !== of);
  const give = (...commands) => run.give(...commands.filter(({ type }) => setup.algorithm === undefined || isFigure2Command(type)));
  const heartbeat = setup.algorithm === undefined ? 'MsgHeartbeat' : 'MsgApp';
  /** Puts a fault on one of the leader's links, or on all of them. */
  const fromLeader = (makeFault) => () => {
    const [from, both, fault] = [leader(), pick([true, false]), makeFault()];
    const receivers = pick([[pick(followers(from))], [pick(followers(from))], followers(from)]);
    give(...receivers.map((to) => ({ from, to, both, ...fault })));
  };
  const slowDisks = (nodes, micros) => give(...nodes.map((node) => ({ type: 'flush-latency', node, micros })));
  const slowNetwork = () => {
    const latency = pick([80_000, 120_000, 160_000, 160_000, 400_000]);
    give(...ids.flatMap((from) => ids.filter((to) => to > from).map((to) => ({ type: 'link', from, to, both: true, latency }))));
  };
  const dropRequests = () => {
    const requests = () => head().flights.filter(({ status, message }) => status === 'flying' && /^Msg(Pre)?Vote$/.test(message.type));
    give({ type: 'crash', node: leader() });
    for (let steps = 0; steps < 200 && requests().length === 0; steps += 1) run.world.step();
    const dropped = requests().filter(() => pick([true, true, true, false]));
    give(...dropped.map(({ id }) => ({ type: 'drop', message: id })));
  };
  const harmful = [
    fromLeader(() => ({ type: 'cut' })),
    fromLeader(() => ({ type: 'cut' })),
    fromLeader(() => ({ type: 'link', loss: pick([300, 600, 900]) })),
    fromLeader(() => ({ type: 'link', latency: pick([160_000, 400_000]) })),
    fromLeader(() => ({ type: 'link', hold: true })),
    fromLeader(() => ({
      type: 'filter',
      ...pick([
        { drop: [heartbeat], hold: [] },
        { drop: [], hold: [heartbeat] },
      ]),
    })),
    () => slowDisks([leader()], pick([120_000, 400_000, 2_000_000])),
    () => slowDisks([leader()], pick([120_000, 400_000])),
    () => slowDisks(pick([ids, followers()]), pick([120_000, 400_000])),
    () =>
      give(
        pick([
          { type: 'fail-flush', node: leader() },
          { type: 'disk-capacity', node: leader(), bytes: 0 },
        ]),
      ),
    slowNetwork,
    dropRequests,
  ];
  const harmless = [
    () => slowDisks([leader()], 20_000),
    () => slowDisks([pick(followers())], 400_000),
    fromLeader(() => ({ type: 'link', ...pick([{ duplicate: 300 }, { reorder: true }, { latency: 20_000 }, { loss: 50 }]) })),
    fromLeader(() => ({ type: 'filter', drop: ['MsgVoteResp'], hold: [] })),
    () => give({ type: 'cut', from: followers()[0], to: followers()[1], both: true }),
    () => give({ type: 'link', from: pick(followers()), to: leader(), both: false, loss: 300 }),
    () => give({ type: 'tick-period', node: pick(ids), perMille: pick([500, 1_250, 2_000]) }),
    () => give({ type: pick(['crash', 'pause']), node: pick(followers()) }),
  ];
  const repair = () => {
    const { nodes } = head();
    const slow = nodes.filter(({ faults }) => faults.flushLatency > setup.flushLatency).map(({ id }) => id);
    slowDisks(slow, setup.flushLatency);
    give(...nodes.filter(({ health }) => health !== 'up').map(({ id }) => ({ type: 'restart', node: id })));
    give({ type: 'heal-all' }).settle();
  };
  return { harmful, harmless, repair };
}
