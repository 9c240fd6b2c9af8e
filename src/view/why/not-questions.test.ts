import { expect, test } from 'vitest';
import { DEFAULT_SETUP, LocalRun } from '#sim';
import { questionsFor } from './not-questions.ts';

test.each(['crash', 'pause'] as const)('after a follower’s %s, the user can ask why the leader is not sending to it', (type) => {
  const run = new LocalRun(DEFAULT_SETUP, 11);
  // While the leader still probes its followers, the question is offered even without a selection.
  while (run.head.number < 58) run.step();
  run.act({ type, node: 1 });
  expect(questionsFor(run.head, { type: 'node', node: 1 })).toContainEqual({ type: 'not-sending', node: 3, to: 1 });
});
