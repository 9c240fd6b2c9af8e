/** Rules in a session, the headline of a comparison, and where Outcome stops. */

import { describe, expect, test } from 'vitest';
import { ADDRESSABLE_RULES, ruleAddress, ruleById, ruleOfAddress, scenesOfRule } from '#scenario';
import { harmMarks } from '#view/compare';
import { gridOf, gridShape, keyOf, layOut } from '#view/space-time';
import { marksOf } from '#view/step';
import { EN } from '#view/text';
import { diagramsOf } from '../stage/space-time/paired.ts';
import { runWithoutScenes } from '../state/comparison/comparison.ts';
import { framesShown, openCompared, outcomesOf } from './comparison.testkit.ts';
import { closeRule, openRule, runUnderRule } from './open-rule.ts';
import { outcomesAt } from './outcomes.ts';

const numbers = (comparison) => framesShown(comparison).map(({ number }) => number);
const ruleIn = (comparison) => comparison.store.getState().runs?.rule;

function marksAtHarm({ comparison }, side) {
  const { frames, subject } = comparison.harm();
  return harmMarks(comparison.sessions.map(runWithoutScenes), frames, side, subject, []);
}

const struckOut = (testSession) => marksOf(marksAtHarm(testSession, 1), 'lost').map(({ node, entries }) => [node, entries[0].index]);

test.each(ADDRESSABLE_RULES)('$id opens at its harm, goes by scene from the start, and has a link to each scene', async (rule) => {
  const { session, comparison } = await openCompared({ fragment: ruleAddress(rule) });
  expect([ruleIn(comparison)?.id, numbers(comparison)]).toEqual([rule.id, rule.pair.harm]);
  const scenes = scenesOfRule(rule);
  await comparison.showStart();
  for (const { frames, kind } of scenes) {
    expect(numbers(comparison)).toEqual(frames);
    const linked = await openCompared({ fragment: await session.share() });
    expect(ruleOfAddress(await session.share())).toBe(rule);
    expect([numbers(linked.comparison), linked.comparison.scene()?.kind]).toEqual([frames, kind]);
    await session.stepToKeyEvent(1);
  }
  expect(numbers(comparison)).toEqual(rule.pair.harm);
  await session.stepToKeyEvent(-1);
  expect(numbers(comparison)).toEqual(scenes.at(-2).frames);
});

test('single events remain available between the scenes', async () => {
  const { session, comparison } = await openCompared({ fragment: '#rule-one-vote' });
  await comparison.showStart();
  await session.next();
  expect([numbers(comparison), comparison.scene()]).toEqual([[10, 10], undefined]);
});

test.each(['election-restriction', 'leadership-transfer', 'random-timeouts'])('the shared link of %s opens at the harm', async (id) => {
  const { session } = await openCompared({ fragment: `#rule-${id}` });
  const link = await session.share();
  expect(link).toMatch(new RegExp(`^#rule-${id}\\?step=\\d+&versus=[^&]+(&versus-step=\\d+)?$`));
  expect(numbers((await openCompared({ fragment: link })).comparison)).toEqual(ruleById(id).pair.harm);
});

test.each([
  ['election-restriction', [[2, 1]]],
  ['lower-term', [[3, 1]]],
  ['match-index', [[1, 1]]],
  ['conflicts-only', [[2, 2]]],
  ['fsync', [[2, 2]]],
  ['snapshot-suffix', [[2, 2]]],
])('%s strikes out the lost write', async (id, copies) => {
  expect(struckOut(await openCompared({ fragment: `#rule-${id}` }))).toEqual(copies);
});

test('the second run of removed-servers gets the write at its time', async () => {
  const { second } = await openCompared({ fragment: '#rule-removed-servers' });
  expect(second.frame(second.scenario().acts.at(-1).after + 1).time).toBe(200_000);
});

test('both sides show the client of the write that one of them loses', async () => {
  const testSession = await openCompared({ fragment: '#rule-commit-majority' });
  const requests = [0, 1].map((side) =>
    marksOf(marksAtHarm(testSession, side), 'request').map(({ call, state }) => [call.op.value, state]),
  );
  expect(requests).toEqual([[['1', 'waiting']], [['1', 'lost']]]);
});

test('a command makes the pair an ordinary comparison', async () => {
  const { session, comparison } = await openCompared({ fragment: '#rule-one-vote' });
  await session.act({ type: 'crash', node: 1 });
  await session.idle();
  expect([ruleIn(comparison), session.store.getState().versus]).toEqual([undefined, 'change vote-twice']);
});

test('in an embed, Back returns from several rules to the user’s run as it was', async () => {
  const { session } = await openCompared({ fragment: '#twenty-five?step=40&view=space-time' });
  await session.act({ type: 'crash', node: 2 });
  const before = await session.share();
  for (const id of ['one-vote', 'fsync']) await openRule(session, EN, ruleById(id));
  await session.act({ type: 'crash', node: 1 });
  await closeRule(session);
  expect([await session.share(), runUnderRule(session)]).toEqual([before, undefined]);
});

describe('Outcome', () => {
  async function atHarm(fragment) {
    const testSession = await openCompared({ fragment });
    expect(await testSession.comparison.showOutcome()).toBe(true);
    const outcome = outcomesAt(
      { ...testSession.comparison.store.getState().runs, comparison: testSession.comparison },
      numbers(testSession.comparison),
      EN,
    );
    return { ...testSession, sentences: outcome.contrast.sentences.map(({ text }) => text) };
  }

  test('of Figure 8 first stops where x=2 is overwritten, and then goes on', async () => {
    const testSession = await atHarm('#paper-figure-8?versus=change+commit-any-term');
    expect(testSession.sentences).toEqual(['No property is violated.', expect.stringMatching(/write is lost: x=2\.$/)]);
    expect(struckOut(testSession)).toEqual([[testSession.comparison.harm().subject.node, 2]]);
    const [step] = numbers(testSession.comparison);
    expect(await testSession.comparison.showOutcome()).toBe(false);
    expect(numbers(testSession.comparison)[0]).toBeGreaterThan(step);
  });

  test('of Figure 9 stops while node 5 leads without x=1', async () => {
    const { comparison, sentences } = await atHarm('#paper-figure-9?versus=change+vote-for-any-log');
    expect(sentences[1]).toBe('Node 5 won without the acknowledged x=1.');
    expect(framesShown(comparison)[1].nodes[4]).toMatchObject({ state: 'StateLeader', log: { length: 1 } });
  });

  test('of Figure 7 stays at the first difference, which is the harm', async () => {
    const { comparison } = await atHarm('#paper-figure-7?versus=change+check-index-only');
    expect(numbers(comparison)).toEqual(comparison.difference().frames);
  });

  test('states a step-down that equal headlines would hide', async () => {
    const { contrast } = await outcomesOf(await openCompared({ fragment: '#minority-partition?versus=checkQuorum+on' }));
    expect(contrast.sentences[contrast.side].text).toBe('Node 2 stepped down without a quorum.');
  });
});

test('two diagrams fold their common beginning, share their columns, and mark the deciding event', async () => {
  const testSession = await openCompared({ fragment: '#minority-partition?versus=checkQuorum+on' });
  await outcomesOf(testSession);
  const diagrams = diagramsOf({ ...testSession.comparison.store.getState().runs, comparison: testSession.comparison }, EN, {});
  const layouts = diagrams.map((diagram) =>
    layOut(diagram, gridOf({ ...gridShape(diagram, 'order', false), room: 200 }), EN, { axis: 'order', density: 'natural', stretch: 1 }),
  );
  const [first, second] = layouts.map(({ diagram, positions, length }) => {
    const commands = diagram.items.filter((item) => item.type === 'divider' || item.call?.type === 'request');
    return { start: diagram.items[0].kind, columns: commands.map((item) => positions.get(item)), length };
  });
  expect(second).toEqual(first);
  expect(first.start).toBe('common');
  expect(first.columns.length).toBeGreaterThan(1);
  expect(diagrams[0].pairing.deciding).toMatchObject({ node: 2, state: { role: 'follower' } });
  expect(keyOf(diagrams[0], EN)[0].name).toBe('first difference');
});

test('a write that a crash has lost is marked at its client', async () => {
  const testSession = await openCompared({ fragment: '#rule-fsync' });
  expect(marksOf(marksAtHarm(testSession, 1), 'request').map(({ state }) => state)).toEqual(['lost']);
});
