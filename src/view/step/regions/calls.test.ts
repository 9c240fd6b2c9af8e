import { expect, test } from 'vitest';
import { marksOf } from '../mark.ts';
import { presetRun } from '../presets.testkit.ts';
import { stepAt } from '../step.ts';

test('a write that one region refuses and another commits waits, and then succeeds, in both', () => {
  const { run, runAt } = presetRun('region-epochs');
  for (const seen of [run, runAt(171)]) {
    const states = Array.from({ length: 108 }, (_, i) =>
      marksOf(stepAt(seen, 64 + i).marks, 'request')
        .filter(({ call }) => call.op.key === 'm')
        .map(({ state }) => state)
        .join(),
    );
    expect([...new Set(states)]).toEqual(['waiting', 'done']);
  }
});
