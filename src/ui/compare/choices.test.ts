import { expect, test } from 'vitest';
import { PRESETS, RULE_CATALOGUE, readVersus, ruleById, ruleSource, runScenario } from '#scenario';
import { NEW_CLUSTER } from '#sim';
import { sampleOf } from '#testkit/sample';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { SAME_CHANGE } from '#view/step';
import { EN } from '#view/text';
import { sideTitles } from '../state/comparison/side-titles.ts';
import { matchingChoices } from './choice-search.ts';
import { choicesFor, switchOfRule } from './choices.ts';
import { compare, openCompared, outcomesOf, playedFile, scenarioOf } from './comparison.testkit.ts';

const choicesAt = async (fragment) => choicesFor(EN, (await openCompared({ fragment })).session);

test.each(['#figure-8', '#double-vote'])('%s offers correct Raft first', async (fragment) => {
  expect((await choicesAt(fragment))[0]).toMatchObject({ title: 'Correct Raft', versus: 'brokenRules' });
});

test.each(['#split-vote', '#paper-figure-8'])('every choice of %s opens, with two different titles', async (fragment) => {
  const { session, comparison } = await openCompared({ fragment });
  const own = choicesFor(EN, session);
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

test('a paper’s cluster with snapshots is offered every change, and says why one cannot repeat a snapshot', () => {
  const cluster = { ...NEW_CLUSTER, voters: 3, algorithm: 'paper', snapshots: true };
  const scenarioWith = (...acts) => ({ version: 1, name: '', seed: 1, cluster, acts });
  const [plain, snapshotting] = [scenarioWith(), scenarioWith({ after: 3, command: { type: 'snapshot', node: 1 } })];
  const choice = (scenario, wanted) =>
    choicesFor(EN, { scenario: () => scenario, frame: (number) => runScenario(scenario, number, WITH_PROGRAMS).last }).find(
      ({ versus }) => versus === wanted,
    );
  expect(choice(plain, 'change commit-alone').isBlocked).toBeUndefined();
  expect(readVersus('change commit-alone', plain).versus.cluster.snapshots).toBeUndefined();
  expect(choice(snapshotting, 'change commit-alone')).toMatchObject({ isBlocked: true, about: expect.stringContaining('snapshots') });
  expect(readVersus('change commit-alone', snapshotting).ok).toBe(false);
  expect(choice(snapshotting, 'change vote-twice').isBlocked).toBeUndefined();
  expect(choice(snapshotting, 'algorithm etcd; preVote on')).toBeDefined();
});

test.each(['#lease-read', '#split-vote'])('the rule about leases gives %s leases without CheckQuorum', async (fragment) => {
  const { session, comparison } = await openCompared({ fragment });
  const [choice] = matchingChoices(EN, choicesFor(EN, session), 'lease checkquorum M23');
  await comparison.open(choice.versus);
  expect(comparison.sessions[1].setup()).toMatchObject({ brokenRules: ['M23'], leaseReads: true, checkQuorum: false });
});

test.each([
  ['one-vote', '#paper-figure-8', 'change vote-twice'],
  ['one-vote', '#split-vote', undefined],
  ['saved-vote', '#split-vote', 'brokenRules M02'],
  ['one-vote', '#double-vote', 'brokenRules'],
  ['pre-vote', '#leader-crash', 'preVote on'],
  ['odd-size', '#calm-election', 'voters 4'],
  ['pre-vote', '#paper-figure-8', undefined],
  ['one-vote', '#etcd-put', undefined],
])('the rule %s is tried on %s as %s', async (id, fragment, versus) => {
  expect(switchOfRule(EN, ruleById(id), (await openCompared({ fragment })).session.scenario())).toBe(versus);
});

test.each([
  ['ReadIndex', 'brokenRules M24'],
  ['stale read', 'brokenRules M22'],
  ['Why persist votedFor?', 'brokenRules M02'],
  ['figure 8', 'brokenRules M01'],
  ['the election restriction', 'brokenRules M04'],
  ['split vote', 'electionSpread 0'],
  ['odd', 'voters 4'],
])('“%s” finds its choice', async (query, versus) => {
  const found = matchingChoices(EN, await choicesAt('#calm-election'), query);
  expect(found.map((choice) => choice.versus)).toContain(versus);
  expect(found.length).toBeLessThan(6);
});

test.each(RULE_CATALOGUE.filter(({ switches }) => switches.length > 0))('the switch of $id makes the change of its pair', (rule) => {
  const scenario = playedFile(ruleSource(rule));
  const clusterWith = (versus) => readVersus(versus, scenario).versus.cluster;
  expect(clusterWith(switchOfRule(EN, rule, scenario))).toEqual(clusterWith(rule.pair.versus));
  const [own, ...inOtherAlgorithm] = rule.switches;
  expect(inOtherAlgorithm.filter((id) => SAME_CHANGE[id] !== own)).toEqual([]);
});

/** etcd's algorithm cannot begin with a given leader, so node 1 is elected before the pair's commands. */
function inEtcdAlgorithm(source: string): string {
  const plain = source.replace(/^(versus:.*| {2}algorithm: paper)\n/gm, '');
  if (!plain.includes('; leader')) return plain;
  return plain
    .replace('; leader', '')
    .replace(/at (\d+)ms/g, (_, millis) => `at ${100 + 2 * Number(millis)}ms`)
    .replace('steps:', 'steps:\n  at 10ms: campaign 1');
}

// In etcd's algorithm, the no-op and the pipelining of entries make the commands of two pairs harmless. Presets show their harm instead.
const ETCD_PRESETS = { 'own-term-commit': 'figure-8', 'conflicts-only': 'old-append' };

test.each(RULE_CATALOGUE.filter(({ switches }) => switches.length > 1))(
  'the switch of $id does harm in etcd’s algorithm too',
  async (rule) => {
    const preset = PRESETS.find(({ id }) => id === ETCD_PRESETS[rule.id]);
    const scenario = playedFile(preset?.text ?? inEtcdAlgorithm(ruleSource(rule)));
    const { hasViolation } = await outcomesOf(await compare(scenario, switchOfRule(EN, rule, scenario)));
    expect(hasViolation).toEqual(preset === undefined ? [false, true] : [true, false]);
  },
);

test('trying a broken rule restores only that rule', () => {
  expect(switchOfRule(EN, ruleById('read-index'), scenarioOf([], ['brokenRules: M04 M24']))).toBe('brokenRules M04');
});

test('without the rule about reads, an isolated leader returns a stale value', async () => {
  const steps = ['when agreed: put x = 1 at 1', 'after 100ms: partition 1 | rest', 'when established not 1: put x = 2 at leader'];
  const scenario = scenarioOf([...steps, 'after 100ms: get x at 1'], ['voters: 3', 'firstTimeouts: 155 295 295']);
  const { contrast } = await outcomesOf(await compare(scenario, switchOfRule(EN, ruleById('read-index'), scenario)));
  expect(contrast.sentences.map(({ text }) => text)).toEqual(['No property is violated.', expect.stringContaining('stale')]);
});

test.each(['electionTick 600', 'latency 150ms', 'flushLatency 150ms'])('%s is not offered, but its link opens', async (versus) => {
  const { session } = await openCompared({ fragment: `#log-replication?versus=${versus.replace(' ', '+')}` });
  expect(session.store.getState()).toMatchObject({ versus, notice: null });
  expect(choicesFor(EN, session).filter((choice) => choice.versus.startsWith(versus.split(' ')[0]))).toEqual([]);
});
