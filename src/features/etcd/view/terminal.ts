/** What stands in the terminal of a member at one moment. */

import type { NodeId } from '#raft';
import type { FrameNumber } from '#sim';
import { completionsOf, NOTE_PREFIX } from '../core/index.ts';
import type { Told } from './history.ts';

export interface TerminalPart {
  /** `interrupted`: by Ctrl-C. `input`: a line that a running command has read. `restart`: the machine crashed, and its commands have ended. */
  readonly kind: 'command' | 'input' | 'output' | 'error' | 'note' | 'exit' | 'interrupted' | 'restart';
  /** What was typed or printed; of `exit` the code. */
  readonly text: string;
  readonly frame: FrameNumber;
  /** The command that printed this, where that is not the one under which it stands. Set on the first of several such parts. */
  readonly source?: string;
}

export interface TerminalView {
  readonly parts: readonly TerminalPart[];
  /** The jobs that go on, as Ctrl-C knows them. */
  readonly running: readonly number[];
  /** A job will get the next typed line as its input. */
  readonly isReading: boolean;
}

/** Parts that are shown; older ones have scrolled away. */
const MOST = 300;

export function terminalAt(told: readonly Told[], member: NodeId, until: FrameNumber): TerminalView {
  const parts: TerminalPart[] = [];
  let running: readonly number[] = [];
  const reading = new Set<number>();
  const lines = new Map<number, string>();
  let lastJob: number | undefined;
  for (const { frame, node, fact } of told) {
    if (frame > until) break;
    if (node !== member) continue;
    if (fact === undefined) {
      running = [];
      reading.clear();
      if (parts.length > 0 && parts.at(-1)?.kind !== 'restart') parts.push({ kind: 'restart', text: '', frame });
    } else if (fact.type === 'JobStarted') {
      running = [...running, fact.job];
      parts.push({ kind: 'command', text: fact.line, frame });
      lines.set(fact.job, fact.line);
      lastJob = fact.job;
    } else if (fact.type === 'Printed') {
      const kind = !fact.isError ? 'output' : fact.text.startsWith(NOTE_PREFIX) ? 'note' : 'error';
      const source = fact.job === lastJob ? undefined : lines.get(fact.job);
      parts.push({ kind, text: fact.text, frame, ...(source !== undefined && { source }) });
      lastJob = fact.job;
    } else if (fact.type === 'JobWaits') reading.add(fact.job);
    else if (fact.type === 'JobInput') {
      reading.delete(fact.job);
      parts.push({ kind: 'input', text: fact.line, frame });
    } else if (fact.type === 'JobEnded') {
      reading.delete(fact.job);
      running = running.filter((job) => job !== fact.job);
      if (fact.exit !== 0) parts.push({ kind: fact.exit < 0 ? 'interrupted' : 'exit', text: `${fact.exit}`, frame });
    }
  }
  return { parts: parts.slice(-MOST), running, isReading: reading.size > 0 };
}

/** A command, and all that its terminal printed before the next one. */
export interface CommandBlock {
  /** Undefined: the command has scrolled away. */
  readonly command: string | undefined;
  readonly frame: FrameNumber;
  readonly output: readonly TerminalPart[];
}

export function commandBlocks(parts: readonly TerminalPart[]): readonly CommandBlock[] {
  const blocks: (CommandBlock & { readonly output: TerminalPart[] })[] = [];
  for (const part of parts) {
    const last = blocks.at(-1);
    if (part.kind === 'command') blocks.push({ command: part.text, frame: part.frame, output: [] });
    else if (last === undefined) blocks.push({ command: undefined, frame: part.frame, output: [part] });
    else last.output.push(part);
  }
  return blocks;
}

/** True if the shell has not found a command that is one of etcdctl's subcommands, as in `put a 1`. */
export function lacksEtcdctl({ command = '', output }: Pick<CommandBlock, 'command' | 'output'>): boolean {
  const [name = ''] = command.split(/\s/);
  const isNotFound = output.some(({ kind, text }) => kind === 'error' && text.includes(`: ${name}: not found`));
  return isNotFound && completionsOf('etcdctl ').includes(name);
}
