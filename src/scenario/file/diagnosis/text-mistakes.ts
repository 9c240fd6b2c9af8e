/** Finds the mistakes that need no run, so that an editor can list them while the author types. */
import type { Command, VirtualTime } from '#sim';
import { type CommandBuilder, exceedsLegacyChange } from '../command.ts';
import { headerMistakes } from '../header-review.ts';
import type { NodeRef } from '../line.ts';
import type { FileStep, ScenarioFile } from '../read.ts';
import type { Expectation } from '../run-result.ts';
import { giveUp, Trouble } from '../run-state.ts';
import {
  isRole,
  legacyChange,
  misreadFollower,
  passedDeadline,
  runningRole,
  type StepMistake,
  safeWithin,
  waitsForSafety,
} from './mistakes.ts';

/** Returns the mistakes in the order of their lines. A run of the file reports them too. */
export function mistakesInText(file: ScenarioFile): readonly Expectation[] {
  const names = new Set(file.steps.flatMap(({ action }) => (action.type === 'let' ? action.name : [])));
  let earliest: VirtualTime = 0;
  const ofSteps = file.steps.flatMap((step) => {
    const { moment, action } = step;
    // The step may be skipped.
    if (moment.type === 'unless') return [];
    if (moment.type === 'at') earliest = moment.time;
    if (moment.type === 'after' || moment.type === 'past') earliest += moment.micros;
    if (action.type === 'wait') earliest += action.micros ?? 0;
    const mistake = 'build' in action ? commandMistake(step, action.build, names) : expectationMistake(step, earliest);
    return mistake === undefined ? [] : [{ ...mistake, frame: 0, time: 0 }];
  });
  return [...headerMistakes(file), ...ofSteps].sort((a, b) => a.line - b.line);
}

/** `earliest` is the time that the fixed waits up to this step add up to. */
function expectationMistake(step: FileStep, earliest: VirtualTime): StepMistake | undefined {
  const { action } = step;
  if (waitsForSafety(step)) return safeWithin(step);
  return action.type === 'expect' && !action.relative && (action.by ?? earliest) < earliest ? passedDeadline(step) : undefined;
}

function commandMistake(step: FileStep, build: CommandBuilder, names: ReadonlySet<string>): StepMistake | undefined {
  const { command, nodes } = outlineOf(build);
  const [misread] = nodes.flatMap((node) => (node.type === 'follower' ? (node.misread ?? []) : []));
  if (misread !== undefined) return misreadFollower(step, misread, (name) => names.has(name));
  const [target] = nodes;
  if (command?.type === 'restart' && target !== undefined && isRole(target)) return runningRole(step, target);
  return command !== undefined && step.moment.type !== 'step' && exceedsLegacyChange(command) ? legacyChange(step) : undefined;
}

/** Builds a command with placeholders for its nodes. A command that depends on the state of the run is undefined. */
function outlineOf(build: CommandBuilder): { readonly command?: Command; readonly nodes: readonly NodeRef[] } {
  const nodes: NodeRef[] = [];
  const node = (ref: NodeRef): number => nodes.push(ref);
  const needsRun = (): never => giveUp('no-run', '');
  try {
    return { command: build({ node, newMember: node, frame: needsRun, message: needsRun }), nodes };
  } catch (error) {
    if (!(error instanceof Trouble)) throw error;
    return { nodes };
  }
}
