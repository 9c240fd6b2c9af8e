/** Commands and readers for the tests of outcomes. */

import { linesOf, stepAt } from '../../step/index.ts';
import { EN } from '../../text/en.ts';
import { SettlingRun } from './outcome.testkit.ts';

export const PAPER = { algorithm: 'paper' };
export const MANUAL = { type: 'manual', on: true };
export const DELIVER_ALL = { type: 'deliver-all' };
export const DROP_ALL = { type: 'drop-all' };
export const crash = (node) => ({ type: 'crash', node });
export const timeout = (node) => ({ type: 'timeout', node });
export const partition = (...groups) => ({ type: 'partition', groups });
export const lastStep = ({ run, world }) => stepAt(run, world.head.number);

/** Node 1 leads term 1. */
export function led(options = {}) {
  const run = new SettlingRun({ firstTimeouts: [150, 220, 240, 260, 280], ...options }, 1);
  run.settle();
  return run;
}

export function deliver(run, from, to) {
  const { id } = run.world.head.flights.findLast(({ message }) => message.from === from && message.to === to);
  return run.give({ type: 'deliver', message: id });
}

export function textOf(run, text = EN) {
  run.settle();
  const { headline, reason } = lastStep(run).sentences(text);
  return `${headline.text} ${reason?.text ?? ''}`.trim();
}

/** The headline and every line of the outcome. */
export function linesAtOutcome(run, text = EN) {
  run.settle();
  return linesOf({ ...lastStep(run).sentences(text), skipped: undefined });
}

export const remove = (nodeId) => ({
  type: 'conf-change',
  node: 1,
  changes: [{ type: 'ConfChangeRemoveNode', nodeId }],
  transition: 'ConfChangeTransitionAuto',
  v1: false,
});
