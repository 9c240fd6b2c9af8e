/** A call without a response has a cause, and it is named: all presets, and 200 random runs, once nothing is done any more. */

import { expect, test } from 'vitest';
import { framesOfActs, PRESETS, presetScenario, type Scenario } from '#scenario';
import type { Frame } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { randomScenario } from '#testkit/scenario/sample/random';
import { EN } from '../text/en.ts';
import { whyNot } from './not.ts';

/** Frames after the last act at which it is asked. */
const ASKED = [0, 3, 9, 27, 81, 243];

function withoutCause(scenario: Scenario, seen: Set<string>): readonly string[] {
  const last = framesOfActs(scenario);
  const { frames } = playedOnce(scenario, last + Math.max(...ASKED));
  return ASKED.flatMap((later) => {
    const frame = frames[last + later];
    if (frame === undefined) return [];
    const context = { frame, frameAt: (number: number) => frames[number] as Frame, setup: scenario.cluster, text: EN };
    const open = frame.calls.filter(({ status }) => status !== 'answered');
    return open.flatMap(({ call }) => {
      const { reason, answer } = whyNot({ type: 'not-served', call }, context);
      seen.add(reason);
      return NO_CAUSE.has(reason) ? [`${scenario.name}, call ${call}, step ${frame.number}: ${answer}`] : [];
    });
  });
}

/** "Nothing is missing", "it is committed", "the client has timed out". */
const NO_CAUSE = new Set(['soon', 'already', 'gave-up', 'unknown']);

test('why there is no response is never answered by “nothing is missing”, nor by “it is committed”', () => {
  const seen = new Set<string>();
  const found = PRESETS.flatMap(({ id }) => withoutCause(presetScenario(id, undefined, WITH_PROGRAMS) as Scenario, seen));
  for (let seed = 1; seed <= 200; seed++) found.push(...withoutCause(randomScenario(seed), seen));
  expect(found).toEqual([]);
  expect([...seen]).toEqual(expect.arrayContaining(['not-stored', 'forgotten', 'leader-changed', 'not-confirmed', 'too-late']));
});
