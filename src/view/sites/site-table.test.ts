import { expect, test } from 'vitest';
import { Random } from '#raft';
import { LocalRun, leaderOf, NEW_CLUSTER, sitePairs, sitesAmong } from '#sim';
import { sampleSize } from '#testkit/sample';
import { siteTable } from './site-table.ts';

/** Without jitter and disk time, a commit takes exactly what the table says. */
const EXACT = { ...NEW_CLUSTER, jitter: 0, flushLatency: 0, flushJitter: 0, applyLatency: 0, electionTick: 600, heartbeatTick: 200 };
const confOf = (voters, votersOutgoing = []) => ({ voters, votersOutgoing, learners: [], learnersNext: [] });

test('two sites of 3 + 2 voters survive only the loss of the smaller', () => {
  const sites = [
    { name: 'East', nodes: [1, 2, 3] },
    { name: 'West', nodes: [4, 5] },
  ];
  const setup = { sites, roundTrips: { inside: 1_000, between: [['East', 'West', 30_000]] } };
  expect(siteTable(setup, sites, confOf([1, 2, 3, 4, 5]))).toMatchObject([
    { name: 'East', voters: 3, commit: 1_000, remaining: [{ have: [4, 5], needed: 3 }], commitWithout: undefined },
    { name: 'West', voters: 2, commit: 30_000, remaining: [{ have: [1, 2, 3], needed: 3 }], commitWithout: [1_000, 1_000] },
  ]);
});

function drawSetup(random) {
  const count = 3 + random.below(7);
  const names = ['A', 'B', 'C', 'D', 'E'].slice(0, 2 + random.below(Math.min(4, count - 1)));
  const homes = Array.from({ length: count }, (_, position) => names[position] ?? names[random.below(names.length)]);
  const learners = random.below(3) === 0 ? 1 + random.below(2) : 0;
  return {
    ...EXACT,
    voters: count - learners,
    learners,
    sites: names.map((name) => ({ name, nodes: homes.flatMap((home, position) => (home === name ? position + 1 : [])) })),
    roundTrips: {
      inside: 2_000 * random.below(3),
      between: sitePairs(names).map((pair) => [...pair, 2_000 * (1 + random.below(30))]),
    },
  };
}

function waitFor(run, isDone, micros = 12_000_000) {
  const end = run.head.time + micros;
  while (!isDone(run.head) && run.head.time < end && run.step() !== undefined);
  return isDone(run.head);
}

const leaderIn = (frame) => frame.nodes.find(({ state, health }) => state === 'StateLeader' && health === 'up');
const settle = (run) => waitFor(run, () => false, 700_000);

/** Returns the latency of a write at the leader, or undefined if none commits. */
function commitTime(run) {
  if (!waitFor(run, leaderIn)) return undefined;
  settle(run);
  const { id } = leaderOf(run.head);
  run.act({ type: 'request', node: id, op: { type: 'put', key: 'x', value: '1' } });
  waitFor(run, ({ calls }) => calls.at(-1).result !== undefined);
  const { askedAt, endedAt, result } = run.head.calls.at(-1);
  return result?.ok ? endedAt - askedAt : undefined;
}

/** Moves the first voter that does not lead to the learners, or a learner to the voters, and stays in the joint configuration. */
function enterJoint(run, { id, conf }) {
  const demoted = conf.voters.filter((voter) => voter !== id).slice(0, 2);
  const changes = [
    ...demoted.map((nodeId) => ({ type: 'ConfChangeAddLearnerNode', nodeId })),
    ...conf.learners.map((nodeId) => ({ type: 'ConfChangeAddNode', nodeId })),
  ];
  run.act({ type: 'conf-change', node: id, changes, transition: 'ConfChangeTransitionJointExplicit' });
  settle(run);
}

test('the table agrees with simulated runs on survival and on the time of a commit', () => {
  const seen = new Set();
  for (let seed = 1; seed <= sampleSize(600, 60); seed += 1) {
    const random = new Random(seed, 1);
    const setup = drawSetup(random);
    const run = new LocalRun(setup, seed);
    waitFor(run, leaderIn);
    settle(run);
    if (seed % 3 === 0 && setup.voters > 1) enterJoint(run, leaderOf(run.head));
    const { id, conf } = leaderOf(run.head);
    const table = siteTable(setup, sitesAmong(setup, run.head.nodes.length), conf);
    const home = table.find(({ nodes }) => nodes.includes(id));
    const isJoint = conf.votersOutgoing.length > 0;
    // In a joint configuration, two voters of one site may belong to different halves.
    expect(commitTime(run), `seed ${seed}`)[isJoint ? 'toBeGreaterThanOrEqual' : 'toBe'](home.commit);

    const lost = table[random.below(table.length)];
    for (const node of lost.nodes) run.act({ type: 'crash', node });
    const time = commitTime(run);
    expect(time !== undefined, `seed ${seed}`).toBe(lost.commitWithout !== undefined);
    seen.add(`${isJoint ? 'joint' : 'simple'}, ${time === undefined ? 'stops' : 'survives'}`);
    if (time === undefined) continue;
    expect(time, `seed ${seed}`).toBeGreaterThanOrEqual(lost.commitWithout[0]);
    expect(time, `seed ${seed}`).toBeLessThanOrEqual(lost.commitWithout[1]);
  }
  expect(seen.size).toBe(4);
});
