/** The reason for a stall stays at the routine steps that follow it. */
import { expect, test } from 'vitest';
import { stepAt } from '#view/step';
import { EN } from '#view/text';
import { play } from './play.testkit.ts';

const HUB = `scenario: A hub that cannot win
seed: 11
cluster:
  preVote: on
steps:
  when agreed: put x = 1 at 3
  after 100ms: topology 1 -> 2 2 -> 1 1 -> 3 3 -> 1 1 -> 5 5 -> 1 2 -> 3 3 -> 2 2 -> 5 5 -> 2 3 -> 5 5 -> 3
  put x = 2 at 3
  at 10s: wait
`;

test('ten seconds into an impasse, a heartbeat’s step still tells the stall', () => {
  const { run, frames } = play(HUB);
  const routine = frames.slice(-60).filter(({ number }) => run.keyEvents().at(number) === undefined);
  const headlines = routine.map(({ number }) => stepAt(run, number).sentences(EN).headline.text);
  expect([...new Set(headlines)]).toMatchInlineSnapshot(`
    [
      "x=2 is not committed.",
    ]
  `);
});
