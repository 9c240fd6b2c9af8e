/** Maps keys to their effects in the editor's grid. Typing a row works as in a file: digits are a term, and a space ends it. */
import type { LogsEdit } from '#scenario';
import type { GivenLogs } from '#sim';
import type { Place } from './use-editor.ts';

interface KeyEffect {
  readonly edit?: LogsEdit;
  readonly place?: Place;
  /** The next digit continues this term. */
  readonly isTyping?: true;
}

/** Returns undefined for a key that belongs to the page. `isTyping`: the key before it was a digit of the same term. */
export function effectOfKey(key: string, logs: GivenLogs, { node, index }: Place, isTyping: boolean): KeyEffect | undefined {
  const entries = logs[node - 1]?.entries ?? [];
  const term = entries[index - 1]?.term;
  const setTerm = (next: number): LogsEdit => ({ type: 'set-term', node, index, term: next });
  if (/^\d$/.test(key)) return { edit: setTerm(Number(`${isTyping ? (term ?? '') : ''}${key}`)), isTyping: true };
  switch (key) {
    case ' ':
    case ',':
    case 'ArrowRight':
      return { place: { node, index: Math.min(index, entries.length) + 1 } };
    case 'ArrowLeft':
      return { place: { node, index: index - 1 } };
    case 'ArrowUp':
      return { place: { node: node - 1, index } };
    case 'ArrowDown':
      return { place: { node: node + 1, index } };
    case 'Home':
      return { place: { node, index: 1 } };
    case 'End':
      return { place: { node, index: entries.length + 1 } };
    case 'Enter':
      return { place: { node: node + 1, index: 1 } };
    case '+':
    case '=':
      return { edit: setTerm(term === undefined ? (entries.at(-1)?.term ?? 1) : term + 1) };
    case '-':
      return term === undefined || term === 1 ? {} : { edit: setTerm(term - 1) };
    case 'Delete':
      return { edit: { type: 'remove-entry', node, index } };
    case 'Backspace':
      if (isTyping && term !== undefined && term >= 10) return { edit: setTerm(Math.floor(term / 10)), isTyping: true };
      return entries.length === 0 ? {} : { edit: { type: 'remove-entry', node, index: Math.min(index, entries.length) } };
    default:
      return undefined;
  }
}
