import { expect, test } from 'vitest';
import { presetScenario, runScenario } from '#scenario';
import { beginTestSession } from '../session.testkit.ts';

test('a link shows its step before the steps up to its last command exist, and keeps all commands meanwhile', async () => {
  const scenario = presetScenario('leader-crash', undefined);
  const { frames } = runScenario(scenario, 159);
  const { session } = beginTestSession({ fragment: '#leader-crash?step=30' });
  const first = await new Promise((resolve) =>
    session.store.subscribe(({ status, cursor, head, acts }) => status !== 'opening' && resolve({ status, cursor, head, acts })),
  );
  expect(first).toEqual({ status: 'busy', cursor: 30, head: 30, acts: scenario.acts.length });

  session.previous();
  await session.settled();
  expect(session.store.getState()).toMatchObject({ status: 'ready', cursor: 29, head: 159 });
  expect(session.frame(159).hash).toBe(frames[159].hash);
});
