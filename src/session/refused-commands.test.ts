import { expect, test } from 'vitest';
import { decodeLink, presetScenario } from '#scenario';
import { openTestSession } from './session.testkit.ts';

const put = (value) => ({ type: 'request', node: 1, op: { type: 'put', key: 'x', value } });

test.each([
  [put('a\tb'), 'command-character', 'U+0009'],
  [put('a\u200bb'), 'command-character', 'U+200B'],
  [put('a'.repeat(65)), 'command-too-long', '64'],
  [{ type: 'run', node: 1, line: 'echo a\necho \u202e' }, 'command-character', 'U+202E'],
  [{ type: 'flush-latency', node: 1, micros: 0.5 }, 'command-invalid', 'flush-latency.micros'],
])('%j is refused by name, together with the commands beside it', async (command, code, detail) => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=60' });
  expect(await session.tryAct({ type: 'crash', node: 2 }, command)).toBe(false);
  expect(session.store.getState()).toMatchObject({ acts: 0, canUndo: false, notice: { code, detail } });
});

test.each(['می\u200cخواهم', 'ශ්\u200dරී', '👩‍🏫', '领导者'])('%s is accepted and comes back from the link', async (value) => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=60' });
  await session.act(put(value));
  expect(decodeLink(await session.share(), presetScenario).value.scenario.acts[0].command).toEqual(put(value));
});

test('a second Deliver all that finds no message is not added to the run', async () => {
  const { session } = await openTestSession({ fragment: '#calm-election?step=60' });
  await session.act({ type: 'manual', on: true });
  await session.act({ type: 'timeout', node: 1 });
  const presses = [session.tryAct({ type: 'deliver-all' }), session.tryAct({ type: 'deliver-all' })];
  expect(await Promise.all(presses)).toEqual([true, false]);
  expect(session.scenario().acts.map(({ command }) => command.type)).toEqual(['manual', 'timeout', 'deliver-all']);
});
