import { expect, test } from 'vitest';
import { sampleOf } from '#testkit/sample';
import { EN } from '#view/text';
import { choicesFor, matchingChoices } from './choices.ts';
import { openCompared } from './comparison.testkit.ts';
import { sideTitles } from './titles.ts';

const choicesAt = async (fragment) => choicesFor(EN, (await openCompared({ fragment })).session);

test.each(['#figure-8', '#double-vote'])('%s offers correct Raft first', async (fragment) => {
  expect((await choicesAt(fragment))[0]).toMatchObject({ title: 'Correct Raft', versus: 'brokenRules' });
});

test('the paper’s algorithm offers built-in runs for the options that it lacks', async () => {
  const builtIn = (await choicesAt('#paper-figure-8')).filter(({ source }) => source !== undefined);
  expect(builtIn.map(({ versus }) => versus)).toEqual(['preVote on', 'checkQuorum on']);
});

test.each(['#split-vote', '#paper-figure-8'])('every choice of %s opens, with two different titles', async (fragment) => {
  const { session, comparison } = await openCompared({ fragment });
  const own = choicesFor(EN, session).filter(({ source }) => source === undefined);
  expect(own.length).toBeGreaterThan(20);
  // The choices that leave out one command differ only in the command.
  const omissions = own.filter(({ group }) => group === 'history');
  for (const { versus } of [...own.filter(({ group }) => group !== 'history'), ...sampleOf(omissions, 5)]) {
    await comparison.open(versus);
    expect(session.store.getState()).toMatchObject({ versus, status: 'ready' });
    const [first, second] = sideTitles(EN, comparison.store.getState().runs.versus, comparison.sessions);
    expect(second).not.toBe(first);
  }
});

test.each(['#lease-read', '#split-vote'])('the rule about leases gives %s leases without CheckQuorum', async (fragment) => {
  const { session, comparison } = await openCompared({ fragment });
  const [choice] = matchingChoices(EN, choicesFor(EN, session), 'lease checkquorum');
  await comparison.open(choice.versus);
  expect(comparison.sessions[1].setup()).toMatchObject({ brokenRules: ['M23'], leaseReads: true, checkQuorum: false });
});

test.each(['#split-vote', '#paper-figure-8'])('“no-op” finds one choice in %s', async (fragment) => {
  expect(matchingChoices(EN, await choicesAt(fragment), 'No-op').map(({ versus }) => versus)).toEqual(['change no-op-on-election']);
});

test.each([
  ['ReadIndex', 'brokenRules M24'],
  ['stale read', 'brokenRules M22'],
  ['Why persist votedFor?', 'brokenRules M02'],
  ['figure 8', 'brokenRules M01'],
  ['the election restriction', 'brokenRules M04'],
  ['split vote', 'electionSpread 0'],
  ['noop', 'change no-op-on-election'],
  ['odd', 'voters 4'],
])('“%s” finds its choice', async (query, versus) => {
  const found = matchingChoices(EN, await choicesAt('#calm-election'), query);
  expect(found.map((choice) => choice.versus)).toContain(versus);
  expect(found.length).toBeLessThan(6);
});
