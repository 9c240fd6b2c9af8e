import { expect, test } from 'vitest';
import { randomScenario, runScenario } from '#scenario';
import { lastIndexOf } from '#sim';
import { copiesOf } from '../frame/majority.ts';
import { EN } from '../text/en.ts';
import { copyTallyLines } from './copy-tally.ts';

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
    const count = { majority: copiesOf(leader, index, []), entry: 'x', leader: undefined };
    for (const [width, lines] of [
      [600, 1],
      [220, 1],
      [600, 2],
      [130, 3],
    ]) {
      const rows = copyTallyLines(count, width, lines, EN).flat();
      const words = rows.map(({ text }) => text).join(' ');
      const stated = /(\d+) (?:known )?cop(?:y|ies)/.exec(words)?.[1];
      const majority = /majority(?: is|:) (\d+)/.exec(words)?.[1];
      const filled = rows.flatMap(({ dots }) => dots.filter(({ state }) => state === 'filled').map(({ id }) => id));
      expect(filled, words).toEqual(holders);
      if (majority !== undefined) expect(Number(majority), words).toBe(Math.floor(voters.length / 2) + 1);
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
  expect(copyTallyLines({ majority, entry: 'z=2', leader: undefined }, width, 1, EN)).toMatchObject([[{ text, dots: [] }]]);
});
