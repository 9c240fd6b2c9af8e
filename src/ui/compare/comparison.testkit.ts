/** Opens comparisons in a session, as the page does. */

import { readScenarioFile, runScenarioFile, type Scenario } from '#scenario';
import type { Comparison, Session } from '#session';
import { type Frame, mapPair, type Pair } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { type Desk, openDesk } from '#testkit/session/session';
import type { ComparedOutcome } from '#view/compare';
import { EN } from '#view/text';
import { cursorOf } from '../state/comparison.ts';
import { comparisonFor } from './controller.ts';
import { outcomesAt } from './outcomes.ts';

export interface ComparedDesk extends Desk {
  readonly comparison: Comparison;
  readonly second: Session;
}

/** Building never waits for a timer. */
const BREATH = { millis: () => 0, pause: () => Promise.resolve() };

export async function openCompared(options: Parameters<typeof openDesk>[0] = {}): Promise<ComparedDesk> {
  const desk = await openDesk({ breath: BREATH, ...options });
  const comparison = await comparisonFor(desk.session, EN);
  await desk.session.idle();
  return { ...desk, comparison, second: comparison.sessions[1] };
}

export function scenarioOf(steps: readonly string[], cluster: readonly string[] = []): Scenario {
  const section = (key: string, lines: readonly string[]): string => (lines.length === 0 ? '' : `${key}:\n  ${lines.join('\n  ')}\n`);
  return playedFile(`scenario: test\n${section('cluster', cluster)}${section('steps', steps)}`);
}

export function playedFile(source: string): Scenario {
  const read = readScenarioFile(source);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return runScenarioFile(read.file, WITH_PROGRAMS).scenario;
}

export async function compare(scenario: Scenario, versus: string): Promise<ComparedDesk> {
  const desk = await openCompared();
  await desk.session.openScenario(scenario, undefined);
  await desk.comparison.open(versus);
  return desk;
}

export function framesShown({ sessions }: Comparison): Pair<Frame> {
  return mapPair(sessions, (session) => session.frame(cursorOf(session)));
}

export async function outcomesOf({ comparison }: ComparedDesk): Promise<ComparedOutcome> {
  // The first stop may be the harm.
  if (await comparison.showOutcome()) await comparison.showOutcome();
  return outcomesAt({ ...comparison.store.getState().runs, comparison }, mapPair(comparison.sessions, cursorOf), EN);
}
