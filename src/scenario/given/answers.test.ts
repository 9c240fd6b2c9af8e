import { describe, expect, test } from 'vitest';
import { candidaciesOf, electableOf } from './elections.ts';
import { Explainer } from './explainer.ts';
import { fateOf } from './fate.ts';
import { possibilityOf } from './possible.ts';
import { withStatedTerms } from './rows.ts';
import { FIGURE_7, rows } from './states.testkit.ts';

const EXAM = '2 2 4 / 2 2 / 2 2 2 2 / 2 / 2 2 4 4';
const EXAM_D_DOWN = '2 2 4 / 2 2 / 2 2 2 2 / 2; down / 2 2 4 4';
const TWO_ELECTIONS = '1 2 2 4 / 1 2 5 / 1 2 5 / 1 3 / 1';
const FIGURE_8 = {
  a: '1 2 / 1 2 / 1 / 1 / 1',
  b: '1 2 / 1 2 / 1 / 1 / 1 3',
  c: '1 2 4 / 1 2 / 1 2 / 1 / 1 3',
  d: '1 3 / 1 3 / 1 3 / 1 3 / 1 3; term 5',
  e: '1 2 4 / 1 2 4 / 1 2 4 / 1 / 1 3',
};

describe('who can win', () => {
  test('in Figure 7 exactly (a), (c) and (d), because the crashed leader is a member that does not vote', () => {
    const logs = rows(FIGURE_7);
    const explainer = new Explainer(logs, 'en');
    expect(explainer.electable()).toBe('(a), (c) and (d) can win the next election.');
    expect(candidaciesOf(logs).map((candidacy) => explainer.candidacy(candidacy))[1]).toBe(
      '(a) can win: it needs 4 votes and gets 4, from (a), (b), (e) and (f). (d) has a later last term. (c) has the same last term and a longer log.',
    );
  });

  test.each([
    [EXAM, [1, 3, 5]],
    [EXAM_D_DOWN, [1, 5]],
    ['1; down / 1; down / 1', []],
    ['1; term 1 / 1; term 9; vote 2 / -; down', [1, 2]],
  ])('%s: %j', (text, winners) => {
    expect(electableOf(rows(text))).toEqual(winners);
  });
});

describe('the fate of an entry', () => {
  test.each([
    [EXAM, 3, 3, 'open'],
    [EXAM_D_DOWN, 3, 3, 'lost'],
    [EXAM, 1, 2, 'safe'],
    [TWO_ELECTIONS, 1, 2, 'open'],
    [TWO_ELECTIONS, 4, 2, 'open'],
    [FIGURE_8.c, 1, 2, 'open'],
    [FIGURE_8.e, 1, 2, 'safe'],
    [FIGURE_8.e, 5, 2, 'lost'],
    [FIGURE_7, 2, 9, 'safe'],
    [FIGURE_7, 4, 10, 'open'],
    [FIGURE_7, 7, 4, 'lost'],
  ])('%s: on node %i, entry %i is %s', (text, node, index, verdict) => {
    expect(fateOf(rows(text), node, index).verdict).toBe(verdict);
  });

  test('an entry that every possible winner has can be overwritten by the leader after the next', () => {
    const logs = rows(TWO_ELECTIONS);
    const fate = fateOf(logs, 1, 2);
    expect(fate).toMatchObject({ electable: [1, 2, 3], electableLater: [4], overwritten: [{ term: 6 }, { term: 7, leader: 4 }] });
    expect(new Explainer(logs, 'en').fate(fate)).toContain('Node 4 lacks it and can win a later election');
    expect(new Explainer(logs, 'zh').fate(fate)).toContain('节点 4 没有该条目');
  });

  test.each([
    ['1 / 1 / 1', 2, 'no-entry'],
    ['1 / 1; down / 1; down', 1, 'no-quorum'],
    ['1 3 / 2 3 / 1', 1, 'malformed'],
  ])('%s: entry %i has no fate (%s)', (text, index, because) => {
    expect(fateOf(rows(text), 1, index)).toEqual({ verdict: 'unknown', because });
  });
});

describe('possible logs', () => {
  test.each([FIGURE_7, EXAM, TWO_ELECTIONS, ...Object.values(FIGURE_8), '- / - / -', '1 / -', '9000 9999 / 5 / -'])(
    '%s can occur',
    (text) => {
      expect(possibilityOf(rows(text)).verdict).toBe('possible');
    },
  );

  test.each([
    ['1 3 2 / 1 / 1', 'falling-terms', '1:2 1:3'],
    ['1 1 3 / 1 2 3 / 1', 'log-matching', '1:2 2:2 1:3 2:3'],
    ['1(x=1) / 1 / 1(x=2)', 'log-matching', '1:1 3:1'],
    ['1 2 / 1 1 2 / 1', 'two-leaders', '1:2 2:3'],
    ['1 2; term 1 / 1 / 1', 'term-behind-log', '1:term 1:2'],
    ['1; vote 2 / 1; vote 3 / 1', 'vote-without-candidate', '1:vote'],
    ['1 2 4; commit 2 / 1 2 / 1 2 / 1 / 1 3', 'winner-lacks-committed', '1:commit 1:2 5:2'],
    ['1 2 2 4; commit 2 / 1 2 5 / 1 2 5 / 1 3 / 1', 'never-committed', '1:commit 1:2'],
    ['1 1 4; term 4 / 1 2; term 4 / 1 3; term 4', 'too-few-voters', '1:3'],
    ['1; term 2; leader / 1; term 2; leader / 1', 'leader-twice', '1:term 2:term'],
    ['1; term 2; leader / 1 2 / 1', 'leader-lacks-entry', '2:2'],
    ['1; term 3; leader / 1 2 / 1 2', 'no-history', '1:vote'],
    ['1 1 4; term 9 / 1 2 / 1 3', 'leader-not-electable', '1:3'],
    ['1 2 / 1; term 1 / 1; term 1', 'no-history', '1:2'],
    ['1; vote 2; term 2 / -; term 2 / 1; term 1', 'no-history', '1:vote'],
  ])('%s cannot occur: %s at %s', (text, rule, cells) => {
    const logs = rows(text);
    const possibility = possibilityOf(logs);
    const [flaw] = possibility.verdict === 'impossible' ? possibility.flaws : [];
    expect([flaw?.rule, flaw?.cells.map(({ node, at }) => `${node}:${at}`).join(' ')]).toEqual([rule, cells]);
    expect(new Explainer(logs, 'en').possibility(possibility)).toMatch(/^These logs cannot occur\. [A-Z].*\.$/);
    expect(new Explainer(logs, 'zh').possibility(possibility)).toMatch(/^这些日志不可能出现。.+。$/);
  });

  test.each(['1 2 / 1 2 / 1 2 / 1 / 1 3', '1 1 1 / 1 1 1 2 2 / 1 1 3 3 3', '1 / 2 / 1'])(
    '%s can occur, but not with its default terms stated',
    (text) => {
      const [free, stated] = [rows(text), withStatedTerms(rows(text))];
      const term = (free[0]?.term ?? 0) + 1;
      expect(new Explainer(free, 'en').possibility(possibilityOf(free))).toContain(`It reaches term ${term},`);
      const possibility = possibilityOf(stated);
      expect(new Explainer(stated, 'en').possibility(possibility)).toMatch(
        new RegExp(`^These logs cannot occur.*can occur if node.* reached term ${term}\\.$`),
      );
      const nodes = possibility.verdict === 'impossible' ? (possibility.possibleIf?.nodes ?? []) : [];
      expect(possibilityOf(withStatedTerms(stated.map((row, at) => (nodes.includes(at + 1) ? { ...row, term } : row)))).verdict).toBe(
        'possible',
      );
    },
  );

  test('only an etcd leader loses an entry that it has sent', () => {
    const logs = rows('1; term 2; vote 1 / 1 2; term 2; vote 1 / 1; term 2; vote 1');
    expect(([undefined, 'paper'] as const).map((algorithm) => possibilityOf(logs, undefined, algorithm).verdict)).toEqual([
      'possible',
      'impossible',
    ]);
  });

  test('a search that spends its budget cannot tell, and names the budget', () => {
    const logs = rows(FIGURE_7);
    expect(new Explainer(logs, 'en').possibility(possibilityOf(logs, 5))).toMatch(/^Cannot tell: .* 5 steps/);
  });
});

test('"cannot tell" suggests what to state', () => {
  const text = new Explainer([], 'en').possibility({ verdict: 'unknown', because: 'budget', budget: 1 });
  expect(text).toMatch(/^Cannot tell: .* Stating each node’s term .* or a leader/);
});
