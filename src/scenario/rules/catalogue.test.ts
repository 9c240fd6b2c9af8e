/** The frames of each pair, up to its harm, bear out the rule's three sentences. */
import { expect, test } from 'vitest';
import { leaderOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { printScenarioFile } from '../file/print.ts';
import { readScenarioFile } from '../file/read.ts';
import { runScenarioFile } from '../file/run.ts';
import { ADDRESSABLE_RULES, ruleBetween, ruleById } from './catalogue.ts';
import { evidenceOf } from './evidence.testkit.ts';
import { playRule, ruleOfComparison } from './play.ts';

const TWO_LEADERS = (run) => run.violates('election-safety') && run.leaders === '1@1,3@1';
const SECOND_VOTE = [TWO_LEADERS, (run) => run.denied(2, 3, 'already-voted') && run.leaders === '1@1', (run) => run.votes(2) === '1,3'];
const lostWrite = (value) => (run) =>
  run.acknowledged(value) && run.violates('leader-completeness') && !run.has(leaderOf(run.last).id, value);
const LOST_ON_NODE_2 = [
  lostWrite('2'),
  (run) => run.leaders === '2@2' && run.has(2, '2'),
  (run) => run.leaders === '2@2' && run.lost(2, '2'),
];

/** The consequence, what the run with the rule did, and what the run without it did. The first and the last get the run without it. */
const CLAIMS = {
  majority: [TWO_LEADERS, (run) => run.wins === 0 && run.voters(1) === '1,2', (run) => run.voters(1) === '1,2' && run.voters(3) === '3,4'],
  'majority-suffices': [
    (run) => run.wins === 0 && run.node(3).health === 'down',
    (run) => run.voters(1) === '1,2' && run.acknowledged('1'),
    (run) => run.term === 4 && run.refused('1'),
  ],
  'odd-size': [
    (run) => run.last.nodes.length === 4 && run.node(1).commit === 0,
    (run) => run.last.nodes.length === 5 && run.acknowledged('1'),
    (run) => run.has(1, '1') && run.has(2, '1') && run.waits('1'),
  ],
  'one-vote': SECOND_VOTE,
  'repeated-vote': [
    (run) => run.wins === 0 && run.node(2).vote === 1 && run.node(3).health === 'down',
    (run) => run.leaders === '1@1' && run.acknowledged('1'),
    (run) => run.denied(2, 1, 'already-voted') && run.refused('1') && Math.round(run.last.time / 1_000) === 100,
  ],
  'random-timeouts': [
    (run) => run.wins === 0,
    (run) => run.leaders === '2@1',
    (run) => run.last.nodes.every(({ id, vote, term }) => vote === id && term === 6),
  ],
  'heartbeat-timer': [
    (run) => run.node(1).health === 'up' && run.node(1).state === 'StateFollower',
    (run) => run.leaders === '1@1' && run.acknowledged('1'),
    (run) => run.leaders === '2@2' && run.refused('1'),
  ],
  heartbeats: [
    (run) => run.wins > 2,
    (run) => run.leaders === '1@1' && run.term === 1,
    (run) => run.term === 4 && run.last.time < 1_000_000,
  ],
  'step-down': [
    (run) => run.node(1).term === 1 && run.log(1) === '' && run.node(3).health === 'down',
    (run) => run.leaders === '2@2' && run.log(1) === '1,2' && run.acknowledged('2'),
    (run) => run.leaders === '1@1,2@2' && run.last.event.flight.message.reject && run.waits('2'),
  ],
  'higher-term': [
    (run) => run.has(1, '2') && run.node(1).commit === 0 && run.acknowledged('1'),
    (run) => run.leaders === '2@2' && run.x(1) === '1' && run.refused('2'),
    (run) => run.leaders === '1@1,2@2' && !run.has(1, '1') && run.waits('2'),
  ],
  'lower-term': [lostWrite('1'), (run) => run.leaders === '3@3' && run.log(3) === '1', (run) => run.lost(3, '1') && run.log(3) === '2'],
  'election-restriction': [
    lostWrite('1'),
    (run) => run.denied(2, 3, 'log-behind') && run.leaders === '' && run.has(2, '1'),
    (run) => run.leaders === '3@2' && !run.everHad(3, '1') && run.lost(2, '1'),
  ],
  'last-term': [
    (run) => run.violates('leader-completeness') && [1, 2, 3].every((id) => !run.has(id, '3')),
    (run) => [2, 3].every((id) => run.denied(id, 1, 'log-behind') && run.has(id, '3')),
    (run) => run.leaders === '1@3' && run.lost(2, '3') && run.lost(3, '3'),
  ],
  'commit-majority': [
    lostWrite('1'),
    (run) => !run.acknowledged('1') && run.acknowledged('2'),
    (run) => run.lost(1, '1') && [1, 2, 3].every((id) => run.log(id) === '2'),
  ],
  'match-index': [
    lostWrite('1'),
    (run) => !run.acknowledged('1') && !run.everHad(2, '1') && !run.everHad(3, '1'),
    (run) => run.lost(1, '1') && run.leaders === '2@2' && !run.everHad(2, '1') && !run.everHad(3, '1'),
  ],
  'consistency-check': [
    (run) => run.violates('state-machine-safety') && run.x(1) !== run.x(2),
    (run) => run.reports('AppendRejected') && run.log(2) === '2',
    (run) => run.log(2) === '1' && run.x(2) === '1',
  ],
  'append-only': [
    (run) => run.acknowledged('1') && run.violates('leader-append-only'),
    (run) => run.has(2, '1') && run.has(3, '1'),
    (run) => run.leaders === '2@2' && run.node(2).commit === 0 && run.lost(2, '1'),
  ],
  'conflicts-only': LOST_ON_NODE_2,
  'commit-limit': [
    (run) => run.violates('state-machine-safety') && run.log(1) === '1,3' && run.node(1).commit === 2,
    (run) => run.log(2) === '1,2' && run.node(2).commit === 1,
    (run) => run.node(2).commit === 2 && run.x(2) === '2' && run.x(1) === '3',
  ],
  'follower-commit': [
    (run) => run.violates('state-machine-safety') && run.log(2) === 'no-op' && run.node(2).commit === 1,
    (run) => run.has(1, '1') && run.node(1).commit === 0,
    (run) => run.node(1).commit === 1 && run.x(1) === '1',
  ],
  'own-term-commit': [
    (run) => run.violates('leader-completeness') && run.lost(2, '1'),
    (run) => run.node(1).commit === 0 && run.lost(2, '1'),
    (run) => run.node(1).commit === 1 && run.leaders.endsWith('3@4') && !run.has(3, '1') && run.log(2) === '2',
  ],
  'no-op': [
    (run) => run.last.nodes.every(({ id, commit }) => commit === 0 && run.has(id, '1')),
    (run) => run.log(2) === '1,no-op' && run.node(2).commit === 2,
    (run) => run.leaders === '2@2' && run.log(2) === '1' && run.x(2) === undefined,
  ],
  'saved-vote': SECOND_VOTE,
  'saved-term': SECOND_VOTE,
  fsync: [lostWrite('1'), (run) => run.lost(2, '1') && !run.acknowledged('1'), (run) => run.lost(2, '1') && run.leaders === '3@2'],
  'snapshot-suffix': LOST_ON_NODE_2,
  'joint-consensus': [
    (run) => run.violates('election-safety') && run.leaders === '1@2,5@2',
    (run) => run.leaders === '1@2' && run.node(5).conf.votersOutgoing.join() === '1,2,3',
    (run) => run.voters(1) === '1,2' && run.voters(5) === '3,4,5' && run.node(1).conf.voters.length === 3,
  ],
  'join-as-learner': [
    (run) => run.waits('3') && run.node(1).conf.voters.length === 4 && run.node(3).health === 'down',
    (run) => run.caughtUpAsLearner(4) && run.node(1).conf.voters.length === 4 && run.acknowledged('3'),
    (run) => run.log(4) === '1' && run.has(1, '3') && run.has(2, '3'),
  ],
  learners: [
    (run) => run.waits('1') && run.log(4) === '',
    (run) => run.node(1).conf.learners.join() === '4' && run.acknowledged('1'),
    (run) => run.node(1).conf.voters.length === 4 && run.has(2, '1') && run.node(1).commit === 1,
  ],
  'removed-servers': [
    (run) => run.wins === 1 && run.leaders === '' && run.node(1).conf.voters.join() === '1,2',
    (run) => run.leaders === '1@1' && run.node(2).term === 1 && run.node(3).term === 2 && run.acknowledged('1'),
    (run) => run.node(1).term === 2 && run.node(3).conf.voters.length === 3 && run.refused('1'),
  ],
  'serial-numbers': [
    (run) => run.violates('exactly-once') && run.acknowledged('2'),
    (run) => run.reports('RequestRepeated') && run.x(2) === '2',
    (run) => run.log(2) === 'no-op,1,no-op,2,1' && run.x(2) === '1',
  ],
  'read-index': [
    (run) => run.violates('fresh-reads') && run.acknowledged('2'),
    (run) => run.waits('read'),
    (run) => run.leaders === '1@1,2@2' && run.read() === '1',
  ],
  'commit-before-read': [
    (run) => run.violates('fresh-reads') && run.acknowledged('1'),
    (run) => run.waits('read') && run.log(2) === 'no-op,1,no-op' && run.node(2).commit === 1,
    (run) => run.node(2).commit === 1 && run.read() === null,
  ],
  'pre-vote': [
    (run) => run.wins === 1 && run.leaders === '',
    (run) => run.term === 1 && run.leaders === '1@1' && run.acknowledged('2'),
    (run) => run.node(1).term === 4 && run.node(3).vote === 3 && run.refused('2'),
  ],
  'check-quorum': [
    (run) => run.node(1).commit === 1 && run.leaders === '1@1',
    (run) => run.reports('QuorumLost') && run.leaders === '3@2' && run.acknowledged('1'),
    (run) => run.term === 1 && run.waits('1'),
  ],
  'leadership-transfer': [
    (run) => run.leaders === '' && run.term === 1,
    (run) => run.leaders === '2@2' && run.acknowledged('1') && Math.round(run.last.time / 1_000) === 300 + 96,
    (run) => run.waits('1'),
  ],
  'inflight-limit': [
    (run) => run.node(3).paused && run.inFlightTo(3) > 2,
    (run) => run.inFlightTo(3) === 2 && ['1', '2', '3', '4'].every(run.acknowledged),
    (run) => run.inFlightTo(3) === 8,
  ],
};

const PLAYED = new Map(ADDRESSABLE_RULES.map((rule) => [rule.id, playRule(rule, WITH_PROGRAMS)]));

test.each(ADDRESSABLE_RULES)('$id: the run with the rule is safe, and the sentences hold at the harm', ({ id, pair }) => {
  const [kept, without] = PLAYED.get(id).map(evidenceOf);
  expect([kept.last.number, without.last.number]).toEqual(pair.harm);
  expect(kept.last.violations).toEqual([]);
  const [consequence, withRule, withoutRule] = CLAIMS[id];
  expect([consequence(without), withRule(kept), withoutRule(without)]).toEqual([true, true, true]);
  expect(consequence(kept)).toBe(false);
});

test.each(ADDRESSABLE_RULES)('$id names the same numbers in both languages', ({ en, zh }) => {
  const numbersIn = ({ situation, consequence, results }) =>
    [situation, consequence, ...results].map((text) => new Set(text.match(/\d+/g)));
  expect(numbersIn(zh)).toEqual(numbersIn(en));
});

test('a released rule keeps its runs', async () => {
  const lines = [...PLAYED].map(([id, runs]) => `${id} ${runs.map(({ frames }) => frames.at(-1).hash.toString(16)).join(' ')}\n`);
  await expect(lines.toSorted().join(''), 'A changed pair needs a new id').toMatchFileSnapshot('../golden/rule-pairs.txt');
});

test.each(ADDRESSABLE_RULES)('$id is recognized in a file with another name', (rule) => {
  const [{ scenario }] = PLAYED.get(rule.id);
  const { file } = readScenarioFile(printScenarioFile({ scenario: { ...scenario, name: 'A slide' } }));
  expect(ruleOfComparison(runScenarioFile(file, WITH_PROGRAMS).scenario, rule.pair.versus, WITH_PROGRAMS)).toBe(rule);
});

test('a pair with another seed or change is no rule', () => {
  const [{ scenario }] = PLAYED.get('one-vote');
  expect(ruleOfComparison({ ...scenario, seed: 2 }, 'change vote-twice', WITH_PROGRAMS)).toBeUndefined();
  expect(ruleOfComparison(scenario, 'change vote-in-memory', WITH_PROGRAMS)).toBeUndefined();
});

test.each(['one-vote', 'pre-vote', 'odd-size', 'fsync', 'inflight-limit'])('the clusters of %s lead back to it', (id) => {
  expect(ruleBetween(...PLAYED.get(id).map(({ scenario }) => scenario.cluster))).toBe(ruleById(id));
});
