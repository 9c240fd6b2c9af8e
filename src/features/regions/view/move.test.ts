import { expect, test } from 'vitest';
import { LocalRun, NEW_CLUSTER, NEW_REGIONS, regionFrame } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { begunMove, nextOfMove } from './move.ts';

test('a half-done move is read from the region’s configuration after each step', () => {
  const run = new LocalRun({ ...NEW_CLUSTER, ...NEW_REGIONS, voters: 4, regions: [{ from: 'a', on: [2, 3, 4] }] }, 1, WITH_PROGRAMS);
  const seen = {};
  for (;;) {
    for (const end = run.head.time + 500_000; run.head.time < end;) run.step();
    const own = regionFrame(run.head, 1);
    const next = nextOfMove(own, 3, 1);
    seen[next?.step ?? 'done'] = begunMove(own);
    if (next === undefined) break;
    run.act(next.command);
  }
  const both = { from: 3, to: 1 };
  expect(seen).toMatchObject({ learner: undefined, votes: { from: undefined, to: 1 }, joint: both, remove: both, done: undefined });
});
