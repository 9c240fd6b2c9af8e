/** Scenes, the summary, a side's tip and "Why not the leader?" say why a cluster makes no progress. The runs are in liveness/. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readScenarioFile, runScenarioFile } from '#scenario';
import { isSplitAmongAllVoters, isSplitVote, LocalRun } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { badgeText, partitionGroups, sideReason } from '../../network/index.ts';
import { isTimerDecisive } from '../../stage/timer-figure.ts';
import { stepAt } from '../../step/step.ts';
import { narratedRun } from '../../step/stories.testkit.ts';
import { EN, fetchChinese } from '../../text/index.ts';
import { whyNot } from '../../why/index.ts';
import { describeOutcome } from '../index.ts';
import { commandScenesOf } from '../range/command-scenes.ts';
import { SettlingRun } from '../range/outcome.testkit.ts';
import { stateOutcome } from '../range/settled.ts';
import { sceneRows } from '../scene-rows.ts';
import { sceneText } from '../words/outcome-text.ts';
import { withScenes } from './demonstrations.testkit.ts';

const sourceOf = (name) => readFileSync(new URL(`liveness/${name}.raft`, import.meta.url), 'utf8');
const scenarioOf = (source) => runScenarioFile(readScenarioFile(source).file, WITH_PROGRAMS).scenario;

/** Gives the file's commands, and plays on until the outcome. */
function settled(name) {
  const { cluster, seed, acts } = scenarioOf(sourceOf(name));
  const settling = new SettlingRun(cluster, seed);
  for (const { after, command } of acts) {
    settling.world.runTo(after);
    settling.give(command);
  }
  return { settling, outcome: settling.settle() };
}

function captionsOf(run, text = EN) {
  const scenes = commandScenesOf(run).all();
  const results = scenes.flatMap((scene) => sceneRows(run, [scene], run.ownCommands.head(), text)).flatMap(({ result }) => result ?? []);
  return results.map(({ headline, reason, furtherNews }) => [headline, reason, furtherNews].filter(Boolean).join(' '));
}

const NO_LEADER_LASTS = 'No leader can last: whichever node leads, node 4 or node 5 cannot hear it, times out, and forces an election.';

test.each([
  ['stale-hub', 'No leader can be elected.', 'Only node 1 reaches a majority, and its log is behind those of nodes 2 and 5.'],
  [
    'quiet-hub',
    'Node 1 cannot commit, and no other node can be elected.',
    'Only node 3 reaches a majority, but it still hears node 1, and so starts no election.',
  ],
  [
    'pre-vote-deadlock',
    'Node 4 cannot commit, and no other node can be elected.',
    'Node 2 still hears node 4, and so refuses to vote for node 1 or node 3.',
  ],
  ['half-connected', '11 new leaders in 6 s.', NO_LEADER_LASTS],
])('%s has the same reason everywhere', async (name, headline, reason) => {
  const { settling, outcome } = settled(name);
  const { head: frame, frames, setup } = settling.world;
  expect(captionsOf(withScenes(settling))).toEqual([`${headline} ${reason}`]);
  expect(captionsOf(withScenes(settling), await fetchChinese())[0]).not.toMatch(/[a-z]{3}/);
  const summary = describeOutcome(settling.run, outcome, EN);
  expect([summary.headline.text, summary.gist.text.text]).toEqual([headline, expect.stringContaining(reason)]);
  const side = partitionGroups(frame, setup).find(({ nodes }) => nodes.includes(2));
  expect(sideReason(EN, frame, side, setup)).toContain(reason);
  expect(badgeText(EN.network, side).long).toMatch(reason === NO_LEADER_LASTS ? /can elect and commit/ : /cannot commit/);
  const node = frame.nodes.find(({ state, health }) => health === 'up' && state !== 'StateLeader').id;
  expect(whyNot({ type: 'not-leader', node }, { frame, frameAt: (number) => frames[number], setup, text: EN }).answer).toContain(reason);
});

test.each([
  ['stalled-majority', /^Node 1 leads, but cannot replicate to a majority\. .* node 3 waits for a snapshot that cannot arrive\.$/],
  ['stale-leader-leads', /^No node was elected after term 2\./],
  ['stale-vote', /^Node 1 has not won term 2\. It has the votes of 1 of 3 voters; a majority is 2\./],
  ['stopped-voter', /^No leader: too few nodes are running\. [^N]*Node 2 stopped when an fsync failed\.$/],
  ['cannot-reach', /Nodes 1 and 2 have more up-to-date logs\.$/],
  [
    'leader-in-between',
    /^Node 1 has taken over\. Before that, node 2 led term 41, and sent node 1 the entries that it lacked\.(?!.*term 41)/,
  ],
])('a scene of %s says %s', (name, caption) => {
  expect(captionsOf(withScenes(settled(name).settling))).toContainEqual(expect.stringMatching(caption));
});

test('links that are cut before the nodes have started do not make a majority of 0', () => {
  const { cluster, seed, acts } = scenarioOf(sourceOf('stale-hub').replace('  wait 1ms\n', ''));
  const world = new LocalRun(cluster, seed, WITH_PROGRAMS);
  for (const { after, command } of acts) {
    world.runTo(after);
    world.act(command);
  }
  world.runTo(40);
  const run = { ...narratedRun(cluster, world.frames), ownCommands: { after: 0, acts: () => acts, head: () => 40 } };
  expect(commandScenesOf(run).all()).toHaveLength(1);
  const { lines } = describeOutcome(run, { from: 0, to: 1, state: stateOutcome(run, run.frame(1)) }, EN);
  const told = lines.map(({ text }) => text.text).join(' ');
  expect(told).toContain('The nodes have not yet loaded their configuration.');
  expect(told).not.toMatch(/majority is 0|no node reaches/i);
});

const FIRST_LEADS = { firstTimeouts: [150, 280, 285, 290, 295] };

test('a run that stands still between two elections does not pass for settled', () => {
  // Node 3 cannot hear the leader, and nearly all of its vote requests are lost.
  const settling = new SettlingRun({ ...FIRST_LEADS }, 1).wait(300_000);
  const from = settling.world.head.number;
  settling.give({ type: 'tick-period', node: 2, perMille: 1_100 }, { type: 'cut', from: 1, to: 3, both: true });
  settling.give(...[2, 4, 5].map((to) => ({ type: 'link', from: 3, to, both: false, loss: 999 })));
  const outcome = { ...settling.settle(), from, scene: { isLast: true, isInterrupted: false } };
  expect(outcome.state).toBeDefined();
  expect(sceneText(settling.run, outcome, EN).reason).toBe('Node 1 may not last: node 3 cannot hear it, and can force an election.');
});

test.each([{ loss: 1_000 }, { hold: true }])('a leader whose links have %j shows the same timers as one whose links are cut', (fault) => {
  const shownAfter = (commandTo) => {
    const { world, run } = new SettlingRun({ ...FIRST_LEADS, voters: 3, checkQuorum: true }, 1)
      .wait(300_000)
      .give(commandTo(2), commandTo(3))
      .wait(60_000);
    const { marks } = stepAt(run, world.head.number);
    return [isTimerDecisive(world.head, world.head.nodes[1]), marks.some((mark) => mark.shape === 'countdown' && mark.node === 1)];
  };
  expect(shownAfter((to) => ({ type: 'cut', from: 1, to, both: true }))).toEqual([true, true]);
  expect(shownAfter((to) => ({ type: 'link', from: 1, to, both: true, ...fault }))).toEqual([true, true]);
});

test('with a voter down, an even split is a split vote, but solves no challenge', () => {
  const steps = ['manual on', 'crash 5', 'timeout 1', 'timeout 2', 'deliver RequestVote 1 -> 3', 'deliver RequestVote 2 -> 4'];
  const { file } = readScenarioFile(`scenario: Split\ncluster:\n  algorithm: paper\nsteps:\n  ${steps.join('\n  ')}\n`);
  const { frames } = runScenarioFile(file, WITH_PROGRAMS);
  expect([isSplitVote(frames.at(-1)), isSplitAmongAllVoters(frames.at(-1))]).toEqual([true, false]);
});
