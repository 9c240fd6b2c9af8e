import { expect, test } from 'vitest';
import { DEFAULT_SETUP, LocalRun } from '#sim';
import { commandLabel } from '../step/command-label.ts';
import { EN } from '../text/index.ts';

test('a command with all settings of a link is named by those that it changes', () => {
  const world = new LocalRun(DEFAULT_SETUP, 1);
  const { latency, jitter, loss, duplicate, reorder } = DEFAULT_SETUP;
  const labelOf = (settings) => {
    const command = { type: 'link', from: 1, to: 2, both: true, latency, jitter, loss, duplicate, reorder, ...settings };
    const before = world.head;
    world.act(command);
    return commandLabel(EN, command, world.head, before, DEFAULT_SETUP);
  };
  expect(labelOf({ latency: 40_000 })).toBe('Link 1 ⇄ 2: latency 40 ms');
  expect(labelOf({ latency: 40_000, loss: 100 })).toBe('Link 1 ⇄ 2: loss 10 %');
  expect(labelOf({ latency: 40_000 })).toBe('Link 1 ⇄ 2: loss 0 %');
});
