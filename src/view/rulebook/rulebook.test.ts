import { expect, test } from 'vitest';
import { ALL_RULES, BREAK_IDS, BREAKS } from '#raft';
import { DEFAULT_SETUP } from '#sim';
import { EN } from '../text/en.ts';
import { ZH } from '../text/zh.ts';
import { brokenText } from './broken-text.ts';
import { bugReports } from './bug-reports.ts';
import { eventRate, hitName, nextText } from './counterexample.ts';
import { RULEBOOK, stampOf, switchBreak, upTo, withBrokenRules } from './rulebook.ts';

const entries = RULEBOOK.flatMap((group) => group.entries);

test('every rule stands in the book once, with its broken forms', () => {
  expect(entries.map(({ rule }) => rule).sort()).toEqual(Object.keys(ALL_RULES).sort());
  expect(entries.flatMap(({ breaks }) => breaks).sort()).toEqual([...BREAK_IDS].sort());
  for (const { rule, breaks } of entries) expect(breaks.map((id) => BREAKS[id].rule)).toEqual(breaks.map(() => rule));
});

test('what happened is counted up to a frame, that one included', () => {
  const happened = { frames: [3, 7, 20], totals: [2, 3, 9] };
  expect([2, 3, 6, 7, 19, 500].map((frame) => upTo(happened, frame))).toEqual([
    { count: 0, last: undefined },
    { count: 2, last: 3 },
    { count: 2, last: 3 },
    { count: 3, last: 7 },
    { count: 3, last: 7 },
    { count: 9, last: 20 },
  ]);
});

test('a form is switched on and off, in place of another form of the same rule', () => {
  expect(switchBreak([], 'M06', true)).toEqual(['M06']);
  expect(switchBreak(['M06'], 'M01', true)).toEqual(['M01', 'M06']);
  expect(switchBreak(['M13', 'M01'], 'M14', true)).toEqual(['M01', 'M14']);
  expect(switchBreak(['M01', 'M06'], 'M06', false)).toEqual(['M01']);
});

test('a lease without the quorum check goes with the broken rule that allowed it', () => {
  const lease = { ...DEFAULT_SETUP, leaseReads: true, brokenRules: ['M23' as const] };
  expect(withBrokenRules(lease, ['M06', 'M23'])).toMatchObject({ leaseReads: true, brokenRules: ['M06', 'M23'] });
  expect(withBrokenRules(lease, [])).toMatchObject({ leaseReads: false, brokenRules: [] });
  expect(withBrokenRules({ ...lease, checkQuorum: true }, [])).toMatchObject({ leaseReads: true });
});

test('banners and stamps name broken rules in words', () => {
  expect(brokenText(EN, ['M06', 'M04'])).toBe('votes twice in a term; votes for candidates with outdated logs');
  expect(stampOf(EN, ['M06', 'M04'])).toBe('Deliberate bug: votes twice in a term; votes for candidates with outdated logs');
});

test('the texts of broken rules carry no internal codes', () => {
  for (const text of [EN, ZH]) {
    const shown = [brokenText(text, BREAK_IDS), stampOf(text, BREAK_IDS), ...BREAK_IDS.map((id) => text.rulebook.break[id].who)];
    expect(shown.join('\n')).not.toMatch(/\bM\d\d\b|\bbugs? \d/);
  }
});

test('a real case links to its upstream issue or commit, and can be found by it', () => {
  expect(bugReports('M15')).toEqual([{ label: 'etcd-io/etcd#14370', url: 'https://github.com/etcd-io/etcd/issues/14370' }]);
  expect(bugReports('M07').map(({ url }) => url)).toEqual(['https://github.com/etcd-io/raft/commit/76f1249']);
  expect(bugReports('M03')).toEqual([]);
});

test('a hit says what will be broken, or what it was that was looked for', () => {
  expect(nextText(EN, { property: 'one-vote', clients: false, goal: undefined })).toMatch(/^Next: “.+” will be violated\. ./);
  expect(nextText(EN, { property: undefined, clients: false, goal: 'two-leaders' })).toBe('Next: two leaders at once.');
  expect(nextText(EN, { property: undefined, clients: true, goal: undefined })).toContain('no longer linearizable');
  expect(hitName(EN, { property: undefined, clients: false, goal: 'split-vote' })).toBe('a split vote');
  expect([eventRate(500, 1_000), eventRate(123_456, 1_000), eventRate(5, 0)]).toEqual([500, 123_000, 0]);
});
