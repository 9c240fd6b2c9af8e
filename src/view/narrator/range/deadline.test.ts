import { describe, expect, test } from 'vitest';
import { EN } from '../../text/en.ts';
import { outcomeAt } from './outcome-at.ts';
import { crash, lastStep, led, linesAtOutcome, remove } from './staging.testkit.ts';

describe('a run that does not settle', () => {
  const endless = () => led().give(crash(5), remove(5)).wait(200_000).give({ type: 'restart', node: 5 });

  test('gets its summary at the first stop after 40 election timeouts, with the cause and no remedy', () => {
    const run = endless();
    const start = run.world.head.time;
    expect(run.settle().state).toBeUndefined();
    expect((run.world.head.time - start) / 1_000_000).toBeCloseTo(6.1, 0);
    expect(linesAtOutcome(run)[0]).toMatch(/^\d+ new leaders in 6(\.\d)? s\.$/);
    const { now, remedy } = lastStep(run).sentences(EN).outcome;
    expect(now.text).toMatch(/^Node 5 does not know that it was removed\./);
    expect(remedy).toBeUndefined();
  });

  test('has it at that step only, and again after the same time', () => {
    const run = endless();
    const { number: start } = run.world.head;
    const steps = run
      .wait(13_000_000)
      .world.frames.filter(({ number }) => number > start && outcomeAt(run.run, number)?.state === undefined && outcomeAt(run.run, number));
    expect(steps).toHaveLength(2);
  });
});
