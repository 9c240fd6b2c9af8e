/** Comparisons and switches that show how a cluster gets out of a deadlock. */
import { expect, test } from 'vitest';
import { presetScenario, readVersus } from '#scenario';
import { leaderOf, NEW_CLUSTER } from '#sim';
import { EN } from '#view/text';
import { withElectionOption } from '../state/commands/election-options.ts';
import { sideTitles } from '../state/comparison/side-titles.ts';
import { choicesFor } from './choices.ts';
import { compare, framesShown, openCompared, outcomesOf, scenarioOf } from './comparison.testkit.ts';

const STEPS = ['when agreed: wait 300ms', 'crash 5', 'cut 1 <-> 4', 'cut 3 <-> 4'];
const TIMEOUTS = 'firstTimeouts: 250 265 280 150 295';

test('Outcome passes a violation of liveness, and a link to that step keeps its harm', async () => {
  const { session, comparison } = await compare(scenarioOf(STEPS, ['preVote: on', 'checkQuorum: on', TIMEOUTS]), 'brokenRules M35');
  expect(await comparison.showOutcome()).toBe(false);
  expect(framesShown(comparison).map((frame) => leaderOf(frame).id === 4)).toEqual([false, true]);
  const { frames } = comparison.harm();
  await comparison.seek(1, frames[1]);
  const copy = await openCompared({ fragment: await session.share() });
  expect(framesShown(copy.comparison).map(({ number }) => number)).toEqual(frames);
  await copy.comparison.showOutcome();
  expect(copy.comparison.harm().frames).toEqual(frames);
});

test('CheckQuorum cures the deadlock of PreVote, and the comparison gives its reason', async () => {
  const { headlines, lines } = await outcomesOf(await compare(presetScenario('pre-vote-deadlock'), 'checkQuorum on'));
  expect(headlines.map(({ text }) => text)).toEqual([
    'Node 4 cannot commit, and no other node can be elected.',
    expect.stringMatching(/has taken over/),
  ]);
  const now = lines.find(({ key }) => key === 'now');
  expect([now.differs, now.cells[0].text.text]).toEqual([true, expect.stringContaining('Node 2 still hears node 4')]);
});

test('a run of the paper’s algorithm can be compared with PreVote, and the titles name both changes', async () => {
  const scenario = scenarioOf([], ['algorithm: paper']);
  const { versus } = choicesFor(EN, { scenario: () => scenario }).find(({ title }) => title === 'With PreVote');
  const { comparison } = await compare(scenario, versus);
  expect(sideTitles(EN, readVersus(versus, scenario).versus, comparison.sessions)).toEqual([
    'The paper’s algorithm · Without PreVote',
    'etcd’s algorithm · With PreVote',
  ]);
});

test('a switch repeats the commands, survives a link, and Undo takes it back', async () => {
  const { session } = await openCompared();
  const paper = scenarioOf(['wait 500ms', 'crash 5'], ['algorithm: paper']);
  await session.openScenario(paper, undefined);
  await session.changeCluster((cluster) => withElectionOption(cluster, 'leaderStickiness', true));
  const copy = await openCompared({ fragment: await session.share() });
  expect(copy.session.scenario()).toMatchObject({ cluster: { leaderStickiness: true }, acts: [{ command: { type: 'crash', node: 5 } }] });
  expect(copy.session.setup().algorithm).toBeUndefined();
  await session.undo();
  expect(session.scenario()).toEqual(paper);
});

test('stickiness is absent when it is off, and lease reads end with CheckQuorum', () => {
  expect(withElectionOption({ ...NEW_CLUSTER, leaderStickiness: true }, 'leaderStickiness', false)).toStrictEqual(NEW_CLUSTER);
  expect(withElectionOption({ ...NEW_CLUSTER, checkQuorum: true, leaseReads: true }, 'checkQuorum', false)).toStrictEqual(NEW_CLUSTER);
  expect(scenarioOf([], ['leaderStickiness: off']).cluster).toStrictEqual(NEW_CLUSTER);
});
