import { expect, test } from 'vitest';
import { ALL_RULES } from './all-rules.ts';
import { BREAK_IDS, BREAKS, brokenRules, isOfRegions } from './breaks.ts';
import { TestNode } from './cluster.testkit.ts';
import { resolveConfig } from './config.ts';
import { REGION_RULES } from './region-rules.ts';
import { RULES } from './rules.ts';

test('a sound cluster has the sound rules themselves', () => {
  expect(brokenRules([])).toBe(RULES);
});

test('each break changes its one rule and no other', () => {
  for (const id of BREAK_IDS) {
    const { rule, broken } = BREAKS[id];
    expect(brokenRules([id])).toEqual({ ...RULES, [rule]: broken });
    expect(broken).not.toBe(ALL_RULES[rule]);
  }
});

test('the core has no region rule, and the forms that break region rules keep the IDs that links store', () => {
  expect(Object.keys(REGION_RULES).filter((name) => name in RULES)).toEqual([]);
  const ids = BREAK_IDS.filter(isOfRegions);
  expect(ids).toEqual(['M46', 'M47', 'M48', 'M49', 'M50', 'M51', 'M52', 'M53', 'M54', 'M55', 'M56']);
  expect(new Set(ids.map((id) => BREAKS[id].rule))).toEqual(new Set(Object.keys(REGION_RULES)));
});

test('several are broken at once; of two breaks of one rule the later counts', () => {
  expect(brokenRules(['M01', 'M06'])).toEqual({ ...RULES, mayCommit: BREAKS.M01.broken, mayVote: BREAKS.M06.broken });
  expect(brokenRules(['M04', 'M05']).isUpToDate).toBe(BREAKS.M05.broken);
});

test('what a node promises to itself waits for its own disk under any rule', () => {
  for (const id of ['M13', 'M14'] as const) {
    const node = new TestNode(1, { voters: [1], options: { rules: brokenRules([id]) } }).lead();
    expect(node.raw.state).toBe('StateLeader');
    expect(node.applied).toHaveLength(1);
  }
});

test('a config that says nothing of it has the sound rules, and reads that ask a quorum', () => {
  expect(resolveConfig(new TestNode(1).config)).toMatchObject({ readOnlyOption: 'ReadOnlySafe', rules: RULES });
});
