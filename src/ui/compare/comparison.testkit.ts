/** Opens comparisons in a session, as the page does. */

import { readScenarioFile, runScenarioFile, type Scenario } from '#scenario';
import type { Comparison, Session } from '#session';
import { type Frame, mapPair, type Pair } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { openTestSession, type TestSession } from '#testkit/session/session';
import type { ComparedOutcome } from '#view/compare';
import { EN } from '#view/text';
import { cursorOf } from '../state/comparison/comparison.ts';
import { comparisonFor } from './controller.ts';
import { outcomesAt } from './outcomes.ts';

export interface ComparedTestSession extends TestSession {
  readonly comparison: Comparison;
  readonly second: Session;
}

/** Building never waits for a timer. */
const SCHEDULER = { millis: () => 0, pause: () => Promise.resolve() };

export async function openCompared(options: Parameters<typeof openTestSession>[0] = {}): Promise<ComparedTestSession> {
  const testSession = await openTestSession({ scheduler: SCHEDULER, ...options });
  const comparison = await comparisonFor(testSession.session, EN);
  await testSession.session.idle();
  return { ...testSession, comparison, second: comparison.sessions[1] };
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

export async function compare(scenario: Scenario, versus: string): Promise<ComparedTestSession> {
  const testSession = await openCompared();
  await testSession.session.openScenario(scenario, undefined);
  await testSession.comparison.open(versus);
  return testSession;
}

export function framesShown({ sessions }: Comparison): Pair<Frame> {
  return mapPair(sessions, (session) => session.frame(cursorOf(session)));
}

export async function outcomesOf({ comparison }: ComparedTestSession): Promise<ComparedOutcome> {
  // The first stop may be the harm.
  if (await comparison.showOutcome()) await comparison.showOutcome();
  return outcomesAt({ ...comparison.store.getState().runs, comparison }, mapPair(comparison.sessions, cursorOf), EN);
}
