/** Standard input as lines of text. */
import { textOfBytes } from '../bytes.ts';
import type { Task } from '../server/task.ts';
import type { Process } from './world.ts';

/** Work for each line that a program reads. */
const LINE_WORK = 8;

interface Input {
  readonly lines: readonly string[];
  /** The last line has no newline. */
  readonly isOpen: boolean;
}

export function* readLines({ stdin, budget }: Process): Task<Input> {
  const bytes = yield* stdin.readAll();
  budget.spendWork(bytes.length / 8);
  for (let at = bytes.indexOf('\n'); at >= 0; at = bytes.indexOf('\n', at + 1)) budget.spendWork(LINE_WORK);
  const lines = textOfBytes(bytes).split('\n');
  const isOpen = lines.at(-1) !== '';
  if (!isOpen) lines.pop();
  return { lines, isOpen };
}
