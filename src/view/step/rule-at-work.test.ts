import { expect, test } from 'vitest';
import { EN } from '../text/index.ts';
import { momentHeadline } from './playback.ts';
import { presetRun } from './presets.testkit.ts';
import { ruleAtWork } from './rule-at-work.ts';

function rulesIn(id, types) {
  const { run } = presetRun(id);
  return run.moments().flatMap((moment) => (types.includes(moment.type) ? { moment, run, rule: ruleAtWork(run, moment, EN) } : []));
}

test('one sentence stays for a whole election, and one for a whole write', () => {
  const distinct = (types) => [...new Set(rulesIn('log-replication', types).map(({ rule }) => rule))];
  expect(distinct(['candidate', 'vote', 'win'])).toEqual([
    'To become the leader, a candidate needs the votes of a majority: 3 of the 5 nodes.',
  ]);
  expect(distinct(['write', 'store', 'commit'])).toEqual([
    'The leader commits its new entry once it knows that 3 of the 5 nodes have stored it.',
  ]);
});

test('a crash explains the timers only if it leaves the cluster without a leader', () => {
  expect(rulesIn('leader-crash', ['crash'])[0].rule).toBe('Without a leader’s heartbeats, the followers’ election timers run down.');
  expect(rulesIn('follower-far-behind', ['crash']).map(({ rule }) => rule)).toEqual([undefined]);
});

test('a leader that steps down without a quorum is not said to have seen a newer term', () => {
  expect(rulesIn('minority-partition', ['step-down'])[0].rule).toBe('A node that sees a newer term becomes a follower.');
  const stepDowns = rulesIn('lease-read', ['step-down']);
  const withoutQuorum = stepDowns.filter(({ run, moment }) => /quorum/.test(momentHeadline(run, moment, EN)));
  expect(new Set(withoutQuorum.map(({ rule }) => rule))).toEqual(new Set([undefined]));
});

test('a write in a joint configuration has no sentence', () => {
  const joint = rulesIn('joint-consensus', ['write']).filter(
    ({ run, moment }) => run.frame(moment.frame).nodes[moment.parts[0].node - 1].conf.votersOutgoing.length > 0,
  );
  expect(joint.length).toBeGreaterThan(0);
  expect(joint.filter(({ rule }) => rule !== undefined)).toEqual([]);
});

test('a run with a broken rule has no sentence', () => {
  const elections = rulesIn('double-vote', ['candidate', 'vote', 'win']);
  expect(elections.length).toBeGreaterThan(0);
  expect(elections.filter(({ rule }) => rule !== undefined)).toEqual([]);
});

test('a refused write, and the commit that needed two majorities, have no sentence about one majority', () => {
  expect(rulesIn('uncommitted-limit', ['refused']).map(({ rule }) => rule)).toEqual([undefined]);
  expect(rulesIn('joint-consensus', ['commit']).find(({ moment }) => moment.frame === 114).rule).toBeUndefined();
});
