/** Writes one call of a program in the notation of the program's own language, for the page and for the command line. */

import type { Frame } from '#sim';
import { handlerName } from '#view/step';
import { printsOf } from '../core/adapter/output.ts';

type Call = NonNullable<Frame['handled']>[number];
type State = Call['before'];
type Effect = Extract<Call, { readonly effects: unknown }>['effects'][number];

interface StateRow {
  readonly field: string;
  readonly before: string;
  /** Undefined if the call failed. */
  readonly after: string | undefined;
}

export interface CallSummary {
  readonly handler: string;
  /** One `name: value` for each parameter. */
  readonly arguments: readonly string[];
  readonly result: string | undefined;
  readonly effects: readonly string[];
  readonly printed: readonly string[];
  readonly state: readonly StateRow[];
}

/** A longer list of entries is shown by its end. */
const ENTRIES_SHOWN = 12;

export function summarizeCall(call: Call): CallSummary {
  const done = call.problem === undefined ? call : undefined;
  const effects = done?.effects ?? [];
  const before = stateFields(call.before);
  const after = done && stateFields(done.after);
  const fields = Object.keys({ ...before, ...after });
  return {
    handler: handlerName(call),
    arguments: Object.entries(parametersOf(call.input)).map(([name, value]) => `${name}: ${notation(value)}`),
    result: done === undefined || done.result === null ? undefined : notation(done.result),
    effects: effects.flatMap((effect) => (effect.type === 'print' ? [] : effectText(effect))),
    printed: done === undefined ? printsOf(call.line) : effects.flatMap((effect) => (effect.type === 'print' ? effect.text : [])),
    state: fields.map((field) => ({ field, before: before[field] ?? '', after: after && (after[field] ?? '') })),
  };
}

function parametersOf(input: Call['input']): object {
  if (input.type === 'start') return { saved: input.saved };
  if (input.type === 'timer') return { name: input.name };
  if (input.type === 'command') return { command: input.command };
  if (input.type === 'snapshot') return { index: input.index, data: input.data };
  return 'reply' in input ? { from: input.from, args: input.args, reply: input.reply } : { args: input.args };
}

function stateFields({
  role,
  currentTerm,
  votedFor,
  snapshot,
  entries,
  commitIndex,
  nextIndex,
  matchIndex,
}: State): Record<string, string> {
  const progress = nextIndex === undefined ? {} : { nextIndex: notation(nextIndex), matchIndex: notation(matchIndex) };
  return {
    role,
    currentTerm: `${currentTerm}`,
    votedFor: `${votedFor}`,
    ...(snapshot && { snapshot: `${snapshot.index}:t${snapshot.term}` }),
    log: entriesText(entries.slice(snapshot?.index), (snapshot?.index ?? 0) + 1),
    commitIndex: `${commitIndex}`,
    ...progress,
  };
}

function effectText(effect: Exclude<Effect, { type: 'print' }>): string {
  switch (effect.type) {
    case 'persist':
      return 'persist()';
    case 'apply':
      return `apply(${effect.index}, ${notation(effect.command)})`;
    case 'restore':
      return `restore(${notation(effect.snapshot)})`;
    case 'setTimer':
      return `setTimer(${notation(effect.name)}, ${effect.min}${effect.max === effect.min ? '' : `, ${effect.max}`})`;
    case 'clearTimer':
      return `clearTimer(${notation(effect.name)})`;
    default:
      return `${effect.type}(${effect.to}, ${notation(effect.args)})`;
  }
}

/** Writes each entry as `index:t<term>`. `first`: the index of the first entry. */
function entriesText(entries: State['entries'], first: number): string {
  const shown = entries.map(({ term }, position) => `${first + position}:t${term}`).slice(-ENTRIES_SHOWN);
  return `[${shown.length < entries.length ? '… ' : ''}${shown.join(' ')}]`;
}

function notation(value: unknown): string {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return JSON.stringify(value) ?? 'undefined';
  const { snapshot, prevLogIndex = snapshot?.index ?? 0 } = value as { snapshot?: State['snapshot']; prevLogIndex?: number };
  const isEntries = (name: string, field: unknown): field is State['entries'] =>
    name === 'entries' && Array.isArray(field) && field.every((entry) => typeof entry?.term === 'number');
  const fields = Object.entries(value).map(
    ([name, field]) => `${name}: ${isEntries(name, field) ? entriesText(field, prevLogIndex + 1) : notation(field)}`,
  );
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}
