/** Says why a link cannot hold a command. */
import * as v from 'valibot';
import type { Command } from '#sim';
import { command as commandSchema } from './command-schema.ts';
import { firstHiddenCharacter } from './plain-text.ts';
import { droppedField } from './stored-command.ts';

interface CommandProblem {
  readonly code: 'command-character' | 'command-too-long' | 'command-invalid';
  /** In the order of the codes: a code point such as `U+0009`, the greatest length, or the field. */
  readonly detail: string;
}

/** Returns undefined if a link can hold the command. */
export function commandProblem(command: Command): CommandProblem | undefined {
  const issue = v.safeParse(commandSchema, command).issues?.[0];
  if (issue === undefined) return undefined;
  if (typeof issue.input === 'string') {
    if (issue.type === 'max_length') return { code: 'command-too-long', detail: `${issue.requirement}` };
    const hidden = firstHiddenCharacter(command.type === 'run' ? issue.input.replaceAll('\n', '') : issue.input);
    if (hidden !== undefined) return { code: 'command-character', detail: hidden };
  }
  return { code: 'command-invalid', detail: [command.type, v.getDotPath(issue) ?? []].flat().join('.') };
}

/** Tells a programmer, in English, which field of a command is wrong. Returns undefined for a valid command. */
export function invalidField(command: unknown): string | undefined {
  if (typeof command !== 'object' || command === null) return 'A command is an object with a "type".';
  const { issues: [issue] = [], output } = v.safeParse(commandSchema, command);
  if (issue === undefined) {
    const unknown = droppedField(command, output);
    return unknown === undefined ? undefined : `The field "${unknown}" is unknown.`;
  }
  const field = v.getDotPath(issue);
  if (field === null) return 'Its fields contradict each other.';
  if (issue.input === undefined) return `The field "${field}" is missing.`;
  return `The field "${field}" is invalid. ${issue.message}.`;
}
