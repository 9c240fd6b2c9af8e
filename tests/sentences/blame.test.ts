/**
 * A sentence can be true and still blame the wrong fault. These tests replay each run without the fault that a scene names, and see
 * whether the same thing happens anyway.
 */
import { expect, test } from 'vitest';
import { LocalRun, leaderOf, paceOf } from '#sim';
import { sampleSize } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { withScenes } from '../../src/view/narrator/tests/demonstrations.testkit.ts';
import { blamedSilence } from './checks/falls.testkit.ts';
import { sceneOutcomes } from './scenes.testkit.ts';
import { subtleRun } from './subtle-runs.testkit.ts';
import { tellInBoth } from './verify.testkit.ts';

/** Returns each claim of a reason that blames a fault, with the evidence and the scenario of its run. */
function blamesOf(seed) {
  const settling = subtleRun(seed);
  settling.settle();
  const run = withScenes(settling);
  const { scenario } = settling.played();
  return sceneOutcomes(run).flatMap((outcome) => {
    const { told, evidence } = tellInBoth(run, outcome);
    const blames = told[0].reason.filter(({ type, slowness }) => type === 'timed-out' || slowness !== undefined);
    return blames.map((claim) => ({ seed, scenario, claim, evidence }));
  });
}

function* allBlames() {
  for (let seed = 0; seed < sampleSize(900, 44); seed += 1) yield* blamesOf(seed);
}

/** Returns a run that is the same as the scenario's up to a step. */
function forkAt({ cluster, seed, acts }, step) {
  const world = new LocalRun(cluster, seed, WITH_PROGRAMS);
  for (const { after, command } of acts.filter((act) => act.after < step)) {
    world.runTo(after);
    world.act(command);
  }
  world.runTo(step);
  return world;
}

function runUntil(world, time) {
  while (world.head.time < time && world.step() !== undefined);
}

/** Returns the commands that remove one kind of fault from the leader's disk, or from its link to the follower. */
function repairsOf({ cause, leader, follower }, { links }, setup) {
  const ends = { from: leader, to: follower, both: false };
  const { drops = [], holds = [] } = links.find(({ from, to }) => from === leader && to === follower) ?? {};
  return {
    cut: [{ type: 'heal', ...ends }],
    dropped: [{ type: 'filter', ...ends, drop: [], hold: holds }],
    lost: [{ type: 'link', ...ends, loss: 0 }],
    held: [
      { type: 'link', ...ends, hold: false },
      { type: 'filter', ...ends, drop: drops, hold: [] },
    ],
    late: [{ type: 'link', ...ends, latency: setup.latency }],
    'slow-disk': [{ type: 'flush-latency', node: leader, micros: setup.flushLatency }],
    'clock-skew': [leader, follower].map((node) => ({ type: 'tick-period', node, perMille: 1_000 })),
  }[cause];
}

/** Returns the last step before the fault could cause the silence. A link keeps its order, so an earlier late message delays the others. */
function stepBeforeHarm({ frames }, { cause, leader, follower, sent }) {
  const isOnLink = ({ status, message }) => status === 'flying' && message.from === leader && message.to === follower;
  const ahead = cause === 'late' ? frames[sent].flights.filter(isOnLink) : [];
  return Math.min(sent, ...ahead.map(({ sentIn }) => sentIn)) - 1;
}

/**
 * Replays the silence with the repairs, which are given again after each later command. Returns true if the follower starts an election, up
 * to a heartbeat interval later than it did. An election in the first interval began before any heartbeat was due.
 */
function timesOut(scenario, evidence, blame, repairsAt) {
  const { heartbeat } = paceOf(scenario.cluster);
  const [start, timeout] = [blame.heard, blame.step].map((step) => evidence.frames[step].time);
  const fork = stepBeforeHarm(evidence, blame);
  const world = forkAt(scenario, fork);
  const give = (commands) => commands.map((command) => world.act(command));
  give(repairsAt(world.head));
  for (const { step, command } of evidence.commands.filter((given) => given.step > fork && given.step < blame.step)) {
    runUntil(world, evidence.frames[step].time);
    give([command]);
    give(repairsAt(world.head));
  }
  runUntil(world, timeout + heartbeat);
  const campaigns = ({ number, nodes, event, facts }) => {
    const [before, after] = [world.frames[number - 1].nodes, nodes].map((each) => each[blame.follower - 1]);
    const asksPreVotes = event.node === blame.follower && facts.some(({ type }) => type === 'BecamePreCandidate');
    return asksPreVotes || (after.state === 'StateCandidate' && after.term > before.term);
  };
  return world.frames.filter(({ time }) => time >= Math.min(start + heartbeat, timeout)).some(campaigns);
}

/** With asynchronous writes, a repaired disk must first finish the slow fsyncs that have queued up. */
const PATIENCE = 30_000_000;

/** Returns true if a node wins after the scene and these commands. */
function electsLeader(scenario, { to }, commands) {
  const world = forkAt(scenario, to);
  const end = world.head.time + PATIENCE;
  const lastTerm = leaderOf(world.head)?.term;
  for (const command of commands) world.act(command);
  const hasWinner = () => ![undefined, lastTerm].includes(leaderOf(world.head)?.term);
  while (!hasWinner() && world.head.time < end && world.step() !== undefined);
  return hasWinner();
}

const CURES = {
  latency: ({ links }, { latency }) => links.map(({ from, to }) => ({ type: 'link', from, to, both: false, latency })),
  disks: ({ nodes }, { flushLatency }) => nodes.map(({ id }) => ({ type: 'flush-latency', node: id, micros: flushLatency })),
};

test('without the fault that a scene blames, the follower does not time out, and a leader is elected', () => {
  const timeouts = [];
  const vacancies = [];
  for (const { seed, scenario, claim, evidence } of allBlames()) {
    const { cause, slowness } = claim;
    const reason = cause ?? slowness;
    if (cause !== undefined) {
      const blame = { cause, ...blamedSilence(evidence, claim) };
      const isWrong = timesOut(scenario, evidence, blame, (frame) => repairsOf(blame, frame, scenario.cluster));
      const isReproduced = timesOut(scenario, evidence, blame, () => []);
      expect(isReproduced, `seed ${seed}: ${reason}`).toBe(true);
      timeouts.push({ seed, reason, isWrong });
    }
    if (slowness === undefined) continue;
    const cure = CURES[slowness](evidence.last, scenario.cluster);
    vacancies.push({ seed, reason, isWrong: electsLeader(scenario, evidence, []) || !electsLeader(scenario, evidence, cure) });
  }
  // Once the fault is gone, the same fault on another link, or chance, can still have the same effect.
  for (const blamed of [timeouts, vacancies]) {
    const wrong = blamed.filter(({ isWrong }) => isWrong);
    expect(blamed.length).toBeGreaterThanOrEqual(10);
    expect(wrong.length, JSON.stringify(wrong)).toBeLessThanOrEqual(Math.floor(blamed.length / 100));
  }
}, 1_800_000);
