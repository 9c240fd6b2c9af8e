import { expect, test } from 'vitest';
import { readScenarioFile, runScenario, runScenarioFile } from '#scenario';
import { openDesk } from '#testkit/session/session';
import { describeOutcome } from '#view/step';
import { EN, fetchChinese } from '#view/text';
import { slideSource } from './slide-source.ts';

test.each([EN, await fetchChinese()])('a kept slide replays the run, and has the outcome as its scene: $language', async (text) => {
  const { session } = await openDesk({ fragment: '#calm-election?step=60' });
  const write = { type: 'request', node: 3, op: { type: 'put', key: 'a long key', value: '"#|" and more' } };
  await session.act({ type: 'partition', groups: [[3], [1, 2, 4, 5]] }, write);
  await session.runTo(200);
  const outcome = describeOutcome(session, { from: 60, to: 200, state: undefined }, text);
  const source = await slideSource({ scenario: session.scenario(), step: 200 }, outcome);
  const { beats, scenario } = runScenarioFile(readScenarioFile(source).file);
  expect(beats).toHaveLength(1);
  expect(runScenario(scenario, beats[0].frame).last.hash).toBe(session.frame(200).hash);
  expect(beats[0].name.slice(0, 20)).toBe(outcome.headline.text.replaceAll('|', '/').slice(0, 20));
  for (const line of outcome.lines) expect(beats[0].note).toContain(line.text.text);
});
