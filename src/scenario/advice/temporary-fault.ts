/** Turns a fault that should last for a time, such as `pause old for 2s`, into the fault and the steps that end it. */
import type { StepContext } from './context.ts';
import { either, type Guess, reading, withNotes } from './guesses.ts';
import { isRole } from './phrases.ts';

const NODE_RECOVERIES: Readonly<Record<string, string>> = { crash: 'restart', pause: 'resume' };
const NETWORK_FAULT = /^(?:isolate|partition|cut|link|filter|filter-all|hold-all) /;

/** Returns undefined if no meaning of `fault` can be ended, as with the loss of one message. */
export function lastingFor(fault: Guess, time: string, context: StepContext): Guess | undefined {
  const lines = withRecovery(fault.lines, time, context);
  const other = fault.other && reading(fault.other.meaning, withRecovery(fault.other.lines, time, context));
  const guess = fault.meaning && other ? either(reading(fault.meaning, lines), other) : { lines };
  if (guess.lines.length === 0) return undefined;
  const healsAll = guess.lines.at(-1)?.endsWith(': heal');
  return withNotes(guess, 'during', healsAll ? 'heal' : undefined);
}

/** Is empty unless every command can be undone. A role gets a name first, so that the same node recovers. */
function withRecovery(commands: readonly string[], time: string, { names }: StepContext): readonly string[] {
  const definitions: string[] = [];
  const faults: string[] = [];
  const recoveries = new Set<string>();
  let lastName = 0;
  for (const command of commands) {
    const [verb = '', node = ''] = command.split(' ');
    if (!Object.hasOwn(NODE_RECOVERIES, verb)) {
      const recovery = recoveryFrom(command);
      if (recovery === undefined) return [];
      faults.push(command);
      recoveries.add(recovery);
      continue;
    }
    let name = node;
    if (isRole(node)) {
      do name = ++lastName === 1 ? 'chosen' : `chosen${lastName}`;
      while (names.has(name));
      definitions.push(`let ${name} = ${node}`);
    }
    faults.push(`${verb} ${name}`);
    recoveries.add(`${NODE_RECOVERIES[verb]} ${name}`);
  }
  const [first, ...rest] = recoveries;
  return [...definitions, ...faults, `after ${time}: ${first}`, ...rest];
}

function recoveryFrom(command: string): string | undefined {
  if (command.startsWith('write-every ')) return 'write-every off';
  // A role may be another node by the time of the recovery, so it cannot name the link.
  if (command.startsWith('cut ') && !command.split(' ').some(isRole)) return command.replace('cut', 'heal');
  return NETWORK_FAULT.test(command) ? 'heal' : undefined;
}
