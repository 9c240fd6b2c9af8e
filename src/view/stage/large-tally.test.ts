import { expect, test } from 'vitest';
import { runScenario } from '#scenario';
import { lastIndexOf } from '#sim';
import { randomScenario } from '#testkit/scenario/sample/random';
import { copiesOf } from '../frame/majority.ts';
import { EN } from '../text/en.ts';
import { largeTallyLines, rankTallies } from './large-tally.ts';

/** Each leader's state after an event at it, in seeded random runs. */
function leaderStates() {
  return Array.from({ length: 12 }, (_, seed) => runScenario(randomScenario(seed + 1), 400).frames)
    .flat()
    .flatMap(({ event, nodes }) => nodes.filter(({ id, state, health }) => id === event.node && state === 'StateLeader' && health === 'up'))
    .filter(({ conf }) => conf.votersOutgoing.length === 0);
}

test('in random runs, the words and dots of a tally count the voters whose copy the leader knows of', () => {
  const statedCounts = new Set();
  for (const leader of leaderStates()) {
    const index = lastIndexOf(leader.log);
    const { voters } = leader.conf;
    const holders = voters.filter((voter) => leader.progress.some(({ id, match }) => id === voter && match >= index));
    const count = { node: leader.id, majority: copiesOf(leader, index, []), entry: 'x', hasRival: false };
    for (const [width, lines] of [
      [600, 1],
      [220, 1],
      [600, 2],
      [130, 3],
    ]) {
      const rows = largeTallyLines(count, width, lines, EN).flat();
      const words = rows.map(({ text }) => text).join(' ');
      const stated = /(\d+) (?:known )?cop(?:y|ies)/.exec(words)?.[1];
      const majority = /(\d+) needed/.exec(words)?.[1];
      const filled = rows.flatMap(({ dots }) => dots.filter(({ state }) => state === 'filled').map(({ id }) => id));
      expect(filled, words).toEqual(holders);
      if (majority !== undefined) expect(Number(majority), words).toBe(Math.floor(voters.length / 2) + 1);
      if (words.includes(': a majority')) expect(2 * holders.length, words).toBeGreaterThan(voters.length);
      if (stated === undefined) continue;
      expect(Number(stated), words).toBe(holders.length);
      statedCounts.add(holders.length < voters.length ? 'some voters' : 'all voters');
    }
  }
  expect(statedCounts).toEqual(new Set(['some voters', 'all voters']));
});

test.each([
  [140, '2 known copies'],
  [80, '2; needs 5'],
])('in %i pixels, the tally of nine voters has words instead of dots', (width, text) => {
  const majority = { of: 'copies', index: 3, halves: [{ voters: [1, 2, 3, 4, 5, 6, 7, 8, 9], have: [6, 8], needed: 5 }] };
  expect(largeTallyLines({ node: 6, majority, entry: 'z=2', hasRival: false }, width, 1, EN)).toMatchObject([[{ text, dots: [] }]]);
});

const FIVE = [1, 2, 3, 4, 5];
const countOf = (of, have, more = {}) => ({ of, index: 2, halves: [{ voters: FIVE, have, needed: 3 }], ...more });
const wordsOf = (majority, width = 600, lines = 2, hasRival = false) =>
  largeTallyLines({ node: 4, majority, entry: 'x=1', hasRival }, width, lines, EN).map((rows) => rows.map(({ text }) => text).join(''));

test.each([
  [countOf('votes', [4]), 'Node 4 has 1 vote; 3 needed'],
  [countOf('votes', [], { pending: 4 }), 'Node 4 is saving its own vote; 3 needed'],
  [countOf('votes', [2, 4], { term: 3 }), 'Node 4 has 2 votes in term 3; 3 needed'],
  [countOf('copies', [1, 2, 4]), 'Node 4 knows of 3 copies of x=1: a majority'],
  [countOf('confirmations', [1, 4]), 'Node 4 has 2 confirmations that it still leads; 3 needed'],
  [countOf('contacts', [4]), 'Node 4 counts 1 active node since its last check; 3 needed'],
  [{ ...countOf('votes', []), halves: [{ voters: FIVE, have: [1, 4], needed: 2 }] }, 'Node 4 has 2 votes; settles for 2'],
])('a tally has one sentence: %#', (majority, sentence) => {
  expect(wordsOf(majority)).toEqual([sentence]);
});

test.each([600, 300, 200, 120])('in %i pixels, a majority for an entry of an older term does not look like a commit', (width) => {
  const majority = countOf('copies', [1, 2, 4], { olderTerm: { entry: 2, leader: 4 } });
  for (const lines of [1, 2]) {
    const rows = largeTallyLines({ node: 4, majority, entry: 'x=1', hasRival: false }, width, lines, EN).flat();
    expect(rows[0].goal.state).toBe('older-term');
    expect(rows.map(({ text }) => text).join()).not.toContain('majority');
  }
  expect(wordsOf(majority, width).at(-1)).toMatch(/term/);
});

test('a joint configuration has two tallies, the old voters first', () => {
  const halves = [
    { voters: [3, 4, 5], have: [3], needed: 2 },
    { voters: [1, 2, 3], have: [1, 2, 3], needed: 2 },
  ];
  const majority = { of: 'copies', index: 2, halves };
  expect(wordsOf(majority)).toEqual(['old voters, 3 known copies of x=1: a majority', 'new voters, 1 known copy of x=1; 2 needed']);
  const [oneLine] = largeTallyLines({ node: 3, majority, entry: 'x=1', hasRival: false }, 300, 1, EN);
  expect(oneLine.map(({ goal, text }) => goal?.state ?? text.trim())).toEqual(['x=1:', 'old', 'reached', 'new', 'open']);
  const [narrow] = largeTallyLines({ node: 3, majority, entry: 'x=1', hasRival: false }, 125, 1, EN);
  expect(narrow.map(({ goal }) => goal.state)).toEqual(['reached', 'open']);
});

test('a short sentence still names one of two nodes that count', () => {
  expect(wordsOf(countOf('copies', [4]), 310, 1, true)).toEqual(['Node 4: 1 known copy; 3 needed']);
});

test('the tally of the step’s node comes first, and otherwise that of the latest term', () => {
  const tallies = [1, 2, 3].map((node) => ({ node, majority: countOf('votes', [node]) }));
  const nodes = [{ term: 2 }, { term: 2 }, { term: 3 }];
  expect(rankTallies(tallies, [], nodes).map(({ node }) => node)).toEqual([3, 1, 2]);
  expect(rankTallies(tallies, [5, 2], nodes).map(({ node }) => node)).toEqual([2, 3, 1]);
});

test('a member of a real cluster keeps its name before its own vote is logged', () => {
  const tally = { node: 4, majority: countOf('votes', [], { pending: 4 }), entry: '', hasRival: true, member: 'm4' };
  expect(JSON.stringify(largeTallyLines(tally, 600, 1, EN))).toContain('m4 has 0 votes; 3 needed');
});
