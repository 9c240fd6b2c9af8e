/** Seeded runs with membership changes, retries, duplicates, reads of each kind, snapshots and disk faults. */
import { Random } from '#raft';
import { leaderOf } from '#sim';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';

const RETRIES = { clientRetries: 2, callTimeout: 200_000 };
const CLUSTERS = [
  { voters: 3 },
  { voters: 3, ...RETRIES },
  { voters: 3, leaseReads: true, checkQuorum: true },
  { voters: 3, snapshotEvery: 3, catchUpEntries: 0, ...RETRIES },
  { voters: 4, preVote: true, checkQuorum: true },
  { voters: 3, learners: 1, disableProposalForwarding: true, ...RETRIES },
  { voters: 3, snapshotEvery: 4, catchUpEntries: 1, bandwidth: 200_000, snapshotBytes: 20_000 },
];

const DISK_FAULTS = [
  ...['tail', 'middle', 'snapshot'].map((where) => ({ type: 'damage', where, bit: 3 })),
  { type: 'stale-disk', records: 4 },
  { type: 'lose-disk' },
  { type: 'disk-capacity', bytes: 0 },
];

export function secondHalfRun(seed) {
  const random = new Random(seed, 7);
  const pick = (items) => items[random.below(items.length)];
  const run = new SettlingRun(CLUSTERS[seed % CLUSTERS.length], seed);
  run.settle();
  if (seed % 11 === 6) run.give({ type: 'write-every', micros: 30_000 });
  const moves = movesOf(run, pick);
  for (let round = 1; round <= 6; round += 1) {
    for (const move of pick(moves)) move(round);
    if (random.below(3) > 0) run.settle();
    else run.wait(pick([20_000, 350_000, 700_000]));
  }
  return run;
}

function movesOf(run, pick) {
  const head = () => run.world.head;
  const leader = () => leaderOf(head())?.id ?? 1;
  const any = () => pick(head().nodes).id;
  const follower = () => pick(head().nodes.filter(({ id }) => id !== leader())).id;
  const asked = () => pick([leader(), follower()]);
  const request = (op) => run.give({ type: 'request', node: asked(), op });
  const write = (round) => request({ type: pick(['put', 'append']), key: 'x', value: `${round}` });
  const read = () => request({ type: 'get', key: 'x', ...pick([{}, {}, { local: true }]) });
  const onMessage = (command) => () => {
    const flight = pick(head().flights.filter(({ status }) => status === 'flying'));
    if (flight !== undefined) run.give({ ...command, message: flight.id });
  };
  const change = (changes, transition = 'ConfChangeTransitionAuto') =>
    run.give({ type: 'conf-change', node: asked(), changes, transition, v1: false });
  const changeOf = (type, nodeId = any()) => ({ type: `ConfChange${type}Node`, nodeId });
  const changeOne = () => change([changeOf(pick(['Remove', 'Remove', 'Add', 'AddLearner']))]);
  const addServer = () => {
    run.give({ type: 'add-machine' });
    change([changeOf(pick(['Add', 'AddLearner']), head().nodes.length)]);
  };
  const changeTwo = () => change([changeOf('Remove'), changeOf('Add')], pick([undefined, 'ConfChangeTransitionJointExplicit']));
  const on = (type, node, fields) => () => run.give({ type, node: node(), ...fields });
  const breakDisk = () => {
    const node = follower();
    run.give({ type: 'crash', node }, { ...pick(DISK_FAULTS), node }, { type: 'restart', node });
  };
  const repair = () => {
    const away = head().nodes.filter(({ health, paused }) => health !== 'up' || paused);
    run.give(...away.map(({ id, paused }) => ({ type: paused ? 'resume' : 'restart', node: id })), { type: 'heal-all' });
  };
  const isolate = () => {
    const id = any();
    run.give({ type: 'partition', groups: [[id], head().nodes.flatMap((node) => (node.id === id ? [] : node.id))] });
  };
  const transfer = () => run.give({ type: 'transfer-leader', node: asked(), to: any() });
  const [drop, duplicate, delay] = [{ type: 'drop' }, { type: 'duplicate' }, { type: 'delay', micros: 250_000 }].map(onMessage);
  return [
    [write, duplicate],
    [write, drop],
    [write, delay, write],
    [write, on('crash', leader)],
    [write, write, write, write],
    [read],
    [write, read],
    [read, pick([drop, duplicate])],
    [isolate, write, read],
    [changeOne],
    [changeOne, pick([drop, duplicate, changeOne])],
    [addServer],
    [changeTwo],
    [() => change([])],
    [transfer, write],
    [transfer, pick([delay, transfer])],
    [on(pick(['crash', 'pause']), follower)],
    [on('campaign', any)],
    [on('forget-leader', follower), on('campaign', follower)],
    [on('snapshot', any)],
    [breakDisk],
    [on('fail-flush', any), write],
    [repair],
    [repair],
  ];
}
