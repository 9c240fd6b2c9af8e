import { expect, test } from 'vitest';
import { presetScenario, runScenario } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { PAPER_SOURCE } from '../core/paper/source.ts';
import { linesOfRule, RULE_GROUPS, rulesRunIn } from './figure-2.ts';

const RULES = Object.values(RULE_GROUPS).flat();

/** Every rule that ran in a preset, as `node rule: values`. */
function trace(id: string): readonly string[] {
  const { frames } = runScenario(presetScenario(id, undefined, WITH_PROGRAMS), 130, WITH_PROGRAMS);
  return frames.slice(1).flatMap((frame, before) => {
    const votes = frames[before].nodes[frame.event.node - 1]?.votes.filter(({ granted }) => granted).map((vote) => vote.id) ?? [];
    return [...rulesRunIn(frame, votes)].flatMap(([rule, values]) => values.map((each) => `${frame.event.node} ${rule}: ${each}`));
  });
}

test('the program marks exactly the listed rules', () => {
  expect([...PAPER_SOURCE.matchAll(/\/\/ \[([\w-]+)\]/g)].map(([, rule]) => rule).sort()).toEqual(RULES.toSorted());
});

test('the lines of a rule are its own and no more', () => {
  const { first, text } = linesOfRule(PAPER_SOURCE, 'reply-failure');
  expect(text).toBe('this.nextIndex[from] = args.prevLogIndex;\nthis.sendAppendEntries(from);');
  expect(PAPER_SOURCE.split('\n')[first - 1]).toContain('args.prevLogIndex;');
  expect(linesOfRule(PAPER_SOURCE, 'commit')?.text).toMatch(/^advanceCommitIndex\(\)[\s\S]*\n}$/);
  for (const rule of RULES) expect(linesOfRule(PAPER_SOURCE, rule)?.text, rule).toContain('this.');
});

test('Figure 7 shows the values of the log check and of each retry', () => {
  const lines = trace('paper-figure-7');
  expect(lines.filter((line) => line.includes('reply-failure'))).toHaveLength(19);
  expect(lines).toEqual(
    expect.arrayContaining([
      '2 append-check: prevLogIndex 10 > last index 9 ⇒ false',
      '7 append-check: log[10].term 3 < prevLogTerm 6 ⇒ false',
      '1 reply-failure: nextIndex[7] 11 → 10',
      '6 append-conflict: log[6].term 4 ≠ 5',
      '6 append-new: log[6…10]',
      '2 append-commit: leaderCommit 11 > commitIndex 0 ⇒ min(11, 11) = 11',
    ]),
  );
});

test('Figure 8 shows the votes, and why an entry on a majority is not committed', () => {
  expect(trace('paper-figure-8')).toEqual(
    expect.arrayContaining([
      '5 start-election: currentTerm 2 → 3',
      '2 newer-term: term 3 > currentTerm 2',
      '3 vote-grant: votedFor 5, lastLogTerm 2 > own 1 ⇒ false',
      '5 win-election: votes 3 > 5/2',
      '1 commit: matchIndex ≥ 2: 3/5, log[2].term 2 < currentTerm 4 ⇒ commitIndex 0',
    ]),
  );
});
