import { expect, test } from 'vitest';
import { type MountedStage, mountStage } from './fit/mount.testkit.ts';
import { LAPTOP } from './fit/screens.testkit.ts';

/** Node 1 leads a minority, so the stage calls it stale unless a question is open. */
const STEP = 72;
const LESSON = { isLesson: true, isGuided: true };

function read({ visible }: MountedStage) {
  return {
    nodes: visible('[data-mark="node"]').length,
    hasTerms: visible('[data-mark="term"]').length > 0,
    hasLogs: visible('[data-part="logs"]').length > 0,
    revealsStaleLeader: visible('[data-stale="true"]').length > 0,
    outlined: visible('[data-point]').map(({ dataset }) => dataset.node),
  };
}

test("two lessons' stages on one page each follow their own scene", async () => {
  const asking = { ...LESSON, hidden: ['terms', 'logs'], isAsking: true, outlined: [2] };
  const concealed = { nodes: 5, hasTerms: false, hasLogs: false, revealsStaleLeader: false, outlined: ['2'] };
  const whole = { nodes: 5, hasTerms: true, hasLogs: true, revealsStaleLeader: true, outlined: [] };

  const first = await mountStage(LAPTOP, 'minority-partition', { frame: STEP, scene: asking });
  const second = await mountStage(LAPTOP, 'minority-partition', { frame: STEP, scene: LESSON });
  expect([first, second].map(read)).toEqual([concealed, whole]);

  await first.show({ frame: STEP, scene: LESSON });
  await second.show({ frame: STEP, scene: asking });
  expect([first, second].map(read)).toEqual([whole, concealed]);
});
