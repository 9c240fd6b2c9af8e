/** Runs on partial networks, and what they do if nobody intervenes. */
import { Random } from '#raft';
import { lastIndexOf } from '#sim';
import { SettlingRun } from '../../src/view/narrator/range/outcome.testkit.ts';

export const OPTION_SETS = [
  { algorithm: 'paper' },
  {},
  { preVote: true },
  { preVote: true, checkQuorum: true },
  { preVote: true, leaderStickiness: true },
];

export const linksAmong = (voters) => {
  const ids = Array.from({ length: voters }, (_, at) => at + 1);
  return ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => [from, to]));
};

export const leadersIn = ({ nodes }) => nodes.filter(({ state, health, paused }) => state === 'StateLeader' && health === 'up' && !paused);

/** Node 1 leads, and the `stale` nodes have missed its last write. They are still cut off, so the next command must set the network. */
export function withStaleLogs(options, voters, stale, seed) {
  const run = new SettlingRun({ ...options, voters, firstTimeouts: [150, 280, 285, 290, 295].slice(0, voters) }, seed).wait(250_000);
  const cut = linksAmong(voters).filter((link) => link.some((id) => stale.includes(id)));
  return stale.length === 0 ? run : run.give({ type: 'topology', cut }).write('1', 1).wait(30_000);
}

const FILTERED = ['MsgApp', 'MsgAppResp', 'MsgVote', 'MsgVoteResp', 'MsgPreVote', 'MsgHeartbeat', 'MsgHeartbeatResp', 'MsgSnap'];

/** A random network under random options, with every kind of fault. The faults begin at different moments. */
export function faultyNetwork(seed) {
  const random = new Random(seed, 0x11fe);
  const pick = (choices) => choices[random.below(choices.length)];
  const options = pick([...OPTION_SETS, { algorithm: 'paper' }, {}, { leaderStickiness: true }, OPTION_SETS.at(-1), { checkQuorum: true }]);
  const voters = pick([3, 4, 5, 5]);
  const node = () => 1 + random.below(voters);
  const snapshots = options.algorithm === undefined && random.below(4) === 0 && { snapshotEvery: 1, catchUpEntries: 0 };
  const stale = [node(), node()].slice(random.below(3));
  const run = withStaleLogs({ ...options, ...snapshots }, voters, stale, seed);
  const [density, isSymmetric, hub] = [pick([2, 4, 6, 10]), random.below(3) > 0, pick([0, stale[0] ?? node()])];
  const links = linksAmong(voters).filter(([from, to]) => (!isSymmetric || from < to) && from !== hub && to !== hub);
  if (random.below(3) === 0) run.give({ type: 'crash', node: 1 });
  run.give({ type: 'heal-all' });
  for (const [from, to] of links.filter(() => random.below(10) < density)) {
    const link = { from, to, both: isSymmetric };
    const cut = { type: 'cut', ...link };
    run.give(pick([cut, cut, { type: 'link', ...link, hold: true }, { type: 'link', ...link, loss: 1_000 }]));
  }
  for (let left = random.below(4); left > 0; left -= 1) {
    run.wait(pick([0, 5_000, 160_000, 500_000]));
    const [from, to] = pick(linksAmong(voters));
    const [link, type] = [{ from, to, both: false }, pick(FILTERED)];
    const faults = [
      { type: 'filter', ...link, drop: [type], hold: [] },
      { type: 'filter', ...link, drop: [], hold: [type] },
      { type: 'filter-all', drop: [type], hold: [] },
      { type: 'link', ...link, ...pick([{ loss: 300 }, { latency: 60_000 }, { latency: 400_000 }]) },
      { type: 'cut', ...link },
      { type: 'crash', node: from },
      { type: 'pause', node: from },
      { type: 'tick-period', node: from, perMille: pick([300, 900, 3_000]) },
      { type: 'request', node: from, op: { type: 'put', key: 'x', value: '2' } },
    ];
    const ofEtcd = [
      { type: 'flush-latency', node: from, micros: pick([20_000, 120_000, 400_000]) },
      { type: 'campaign', node: from },
    ];
    run.give(pick(options.algorithm === undefined ? [...faults, ...ofEtcd] : faults));
  }
  return run;
}

/**
 * Continues a run for `micros`, and writes to each leader when it is first seen and then every `interval`.
 * Returns the steps at which a node won, and those at which an entry that has been committed was appended.
 */
export function watch(run, micros, interval = 700_000) {
  const { world } = run;
  const [start, probes] = [world.head, new Map()];
  const [wins, commits] = [[], []];
  for (let seen = start.number; world.head.time < start.time + micros; seen = world.head.number) {
    for (const { id, term, log, commit } of leadersIn(world.head)) {
      const own = probes.get(`${id} ${term}`) ?? [];
      probes.set(`${id} ${term}`, own);
      commits.push(...own.filter(({ index }) => commit >= index).map(({ step }) => step));
      if (own.length > 0 && world.head.time - own.at(-1).time < interval) continue;
      own.push({ index: lastIndexOf(log) + 1, time: world.head.time, step: world.head.number });
      world.act({ type: 'request', node: id, op: { type: 'put', key: 'probe', value: '1' } });
    }
    if (world.step() === undefined) break;
    const hasNewLeader = (frame) => leadersIn(frame).some(({ id }) => world.frames[frame.number - 1].nodes[id - 1].state !== 'StateLeader');
    wins.push(
      ...world.frames
        .slice(seen + 1)
        .filter(hasNewLeader)
        .map(({ number }) => number),
    );
  }
  return { lastWin: wins.at(-1) ?? -1, wins: wins.length, lastCommitted: commits.reduce((last, step) => Math.max(last, step), -1) };
}
