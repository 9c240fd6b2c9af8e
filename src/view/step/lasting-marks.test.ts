/** The marks that stay with a headline after its step. */
import { expect, test } from 'vitest';
import { led, partition } from '../narrator/range/staging.testkit.ts';
import { EN } from '../text/en.ts';
import { marksOf } from './mark.ts';
import { talliesAt } from './news.ts';
import { presetRun } from './presets.testkit.ts';
import { stepAt } from './step.ts';

function laterTally(type) {
  const { run, last } = presetRun('calm-election');
  const { frame } = run.moments().find((moment) => moment.type === type);
  return talliesAt(run.frame(last), stepAt(run, frame).marks)[0].majority;
}

test('the tally of a commit keeps counting copies', () => {
  expect(laterTally('term-commit').halves[0].have).toEqual([1, 2, 3, 4, 5]);
});

test('the tally of a win keeps its deciding votes, and is in the past', () => {
  const { halves, isPast } = laterTally('win');
  expect([halves[0].have.length, isPast]).toEqual([3, true]);
});

test('both copies of a discarded write are struck out, at its loss and at the outcome that names it', () => {
  const staged = led({}).give(partition([1, 2], [3, 4, 5]));
  const { to } = staged.write('7', 1).wait(1_200_000).give({ type: 'heal-all' }).settle();
  const loss = staged.run.moments().findLast(({ type }) => type === 'repair').frame;
  for (const { sentences, marks } of [stepAt(staged.run, loss), stepAt(staged.run, to)]) {
    expect(sentences(EN).headline.text).toMatch(/x=7 (is|was) discarded/);
    expect(
      marksOf(marks, 'lost')
        .map(({ node }) => node)
        .sort(),
    ).toEqual([1, 2]);
  }
});
