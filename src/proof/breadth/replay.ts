/**
 * The breadth-first search runs each node on its own. This module replays its choices in a whole cluster, with all monitors, to confirm a
 * violation and to get its scenario.
 */

import type { Scenario } from '#scenario';
import type { Command, PropertyName } from '#sim';
import { type ClusterSetup, DEFAULT_SETUP, type Frame } from '#sim';
import { DrivenRun } from '../driven-run.ts';
import { type Renaming, renamingsOf } from './fingerprints.ts';
import type { Choice } from './machines.ts';
import { messageText } from './text.ts';

/** The fields of a choice that are needed to turn it into commands. */
export type ReplayChoice = Pick<Choice, 'type' | 'node' | 'inputs'>;

/** Returns the setup of a cluster in which writing to the disk and applying take no time, and the network has no jitter. */
export function untimedCluster(voters: number, brokenRules: ClusterSetup['brokenRules']): ClusterSetup {
  return { ...DEFAULT_SETUP, voters, brokenRules, flushLatency: 0, flushJitter: 0, applyLatency: 0, jitter: 0 };
}

export interface BreadthFound {
  readonly property: PropertyName;
  /** The smallest number of choices that lead to the violation. */
  readonly depth: number;
  readonly scenario: Scenario;
  readonly frame: number;
}

/** Replays the choices, and returns the first violation, if there is one. */
export function replayChoices(cluster: ClusterSetup, choices: readonly ReplayChoice[]): BreadthFound | undefined {
  const run = startUntimedRun(cluster);
  for (const [done, choice] of choices.entries()) {
    applyChoice(run, choice);
    const violation = run.head.violations[0];
    if (violation === undefined) continue;
    return { property: violation.property, depth: done + 1, scenario: run.scenario('breadth first'), frame: run.head.number };
  }
  return undefined;
}

/** Returns a run in which all nodes have started, and every message is held until it is chosen. */
export function startUntimedRun(cluster: ClusterSetup): DrivenRun {
  const run = new DrivenRun(cluster, 1);
  run.act({ type: 'hold-all', on: true });
  settle(run);
  return run;
}

/** Gives the commands of a choice, and lets their immediate effects happen. It stops at a violation. */
export function applyChoice(run: DrivenRun, choice: ReplayChoice): void {
  for (const command of commandsOf(run.head, choice)) {
    run.act(command);
    settle(run);
    if (run.head.violations.length > 0) return;
  }
}

/** Runs the events that are due without any time passing, such as starts, deliveries and fsyncs. */
function settle(run: DrivenRun): void {
  while (run.head.violations.length === 0 && run.due() === run.head.time && run.step());
}

function commandsOf(frame: Frame, { node, type, inputs: [input] }: ReplayChoice): readonly Command[] {
  if (input?.type === 'message') {
    const [as] = renamingsOf(frame.nodes.length, false) as readonly [Renaming];
    const text = messageText(input.message, as);
    const flight = frame.flights.find(({ message }) => messageText(message, as) === text);
    return flight === undefined ? [] : [{ type: 'deliver', message: flight.id }];
  }
  if (input?.type === 'request') return [{ type: 'request', node, op: input.request.op }];
  if (type === 'campaign') return [{ type: 'campaign', node }];
  return [
    { type: 'crash', node },
    { type: 'restart', node },
  ];
}
