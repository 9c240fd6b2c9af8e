/** Playback's headlines are true of the frames, in random runs with transfers, PreVote, CheckQuorum, one-way cuts and joint configurations. */

import { expect, test } from 'vitest';
import { Random } from '#raft';
import { DEFAULT_SETUP, LocalRun, leaderOf } from '#sim';
import { sampleSize } from '#testkit/sample';
import { narratedRun } from '#testkit/view/step/stories';
import { momentHeadline } from '#view/step';
import { EN } from '#view/text';
import { evidenceAt, problemOfHeadline } from './headline-checks.testkit.ts';

function randomCommand(random, frame) {
  const ids = frame.nodes.map(({ id }) => id);
  const pick = (choices) => choices[random.below(choices.length)];
  const node = pick(ids);
  const others = ids.filter((id) => id !== node);
  const other = pick(others);
  const asked = pick([node, leaderOf(frame)?.id ?? node, leaderOf(frame)?.id ?? node]);
  const changes = [
    { type: 'ConfChangeAddLearnerNode', nodeId: node },
    { type: 'ConfChangeAddNode', nodeId: other },
  ];
  return pick([
    { type: 'request', node: asked, op: { type: 'put', key: 'x', value: `${frame.number}` } },
    { type: 'request', node: asked, op: { type: 'put', key: 'y', value: `${frame.number}` } },
    { type: 'request', node: asked, op: { type: 'get', key: 'x' } },
    { type: 'transfer-leader', node: asked, to: other },
    { type: 'conf-change', node: asked, changes, transition: pick(['ConfChangeTransitionAuto', 'ConfChangeTransitionJointExplicit']) },
    { type: 'campaign', node },
    { type: frame.nodes[node - 1].health === 'up' ? 'crash' : 'restart', node },
    { type: 'cut', from: node, to: other, both: pick([false, false, true]) },
    { type: 'topology', cut: others.map((from) => [from, node]) },
    { type: 'partition', groups: [[node], others] },
    { type: 'link', from: node, to: other, both: false, latency: 120_000 },
    { type: 'heal-all' },
  ]);
}

function headlinesOf(seed) {
  const random = new Random(seed, 1);
  const setup = { ...DEFAULT_SETUP, voters: 3 + random.below(3), preVote: seed % 2 === 0, checkQuorum: seed % 4 < 2 };
  const world = new LocalRun(setup, seed);
  for (let commands = 0; commands <= 12; commands += 1) {
    if (commands > 0) world.act(randomCommand(random, world.head));
    for (let events = commands === 0 ? 50 : random.below(70); events > 0; events -= 1) world.step();
  }
  const run = narratedRun(setup, world.frames);
  return run.moments().map((moment) => ({ seed, moment, headline: momentHeadline(run, moment, EN), frames: world.frames }));
}

/** Candidates with different configurations, and a cut-off candidate whose term is below the leader's. */
const RARE_SEEDS = [1_095, 1_141];

test('every headline of a random run is of a known kind, and true', () => {
  const first = 1_000 * Number(process.env.FLOTILLA_SEED);
  const seeds = Array.from({ length: sampleSize(400, 40) }, (_, run) => first + run);
  const all = [...new Set([...seeds, ...RARE_SEEDS])].flatMap((seed) => headlinesOf(seed));
  const problems = all.flatMap(({ seed, moment, headline, frames }) => {
    const problem = problemOfHeadline(evidenceAt(frames, moment.frame), headline);
    return problem === undefined ? [] : `${problem} (${moment.type}, seed ${seed}, step ${moment.frame})`;
  });
  expect(problems).toEqual([]);
  const types = all.map(({ moment }) => moment.type);
  expect(types).toEqual(
    expect.arrayContaining(['transfer', 'refused', 'waiting', 'pre-candidate', 'step-down', 'configuration', 'no-majority']),
  );
});

test('the checks report a false headline, and one of an unknown kind', () => {
  const [{ frames, moment }] = headlinesOf(1);
  const problemOf = (headline) => problemOfHeadline(evidenceAt(frames, moment.frame), headline);
  expect(problemOf('Node 1 wins and leads term 1')).toMatch(/^Untrue/);
  expect(problemOf('Leadership is transferred to node 3')).toMatch(/^No check/);
});
