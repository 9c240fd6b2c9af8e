/** What stands in the terminal of a member at one moment. */

import type { NodeId } from '#raft';
import type { FrameNumber } from '#sim';
import { completionsOf, NOTE_PREFIX } from '../core/index.ts';
import type { TerminalEvent } from './history.ts';

export interface TerminalPart {
  /** `interrupted`: by Ctrl-C. `input`: a line that a running command has read. `restart`: the machine crashed, and its commands have ended. */
  readonly kind: 'command' | 'input' | 'output' | 'error' | 'note' | 'exit' | 'interrupted' | 'restart';
  /** What was typed or printed; of `exit` the code. */
  readonly text: string;
  readonly frame: FrameNumber;
  /** The command that printed this, where that is not the one under which it stands. Set on the first of several such parts. */
  readonly source?: string;
}

interface TerminalView {
  readonly parts: readonly TerminalPart[];
  /** The jobs that go on, as Ctrl-C knows them. */
  readonly running: readonly number[];
  /** A job will get the next typed line as its input. */
  readonly isReading: boolean;
}

/** Parts that are shown; older ones have scrolled away. */
const MOST = 300;

interface JobPart extends TerminalPart {
  /** The line that started its job. */
  readonly command?: TerminalPart | undefined;
}

/** Moves everything that a job has printed directly under its command. */
function gatherUnder(command: TerminalPart, parts: JobPart[]): void {
  const later = parts.splice(parts.lastIndexOf(command) + 1);
  for (const part of later) if (part.command === command) parts.push(part);
  for (const part of later) if (part.command !== command) parts.push(part);
}

/** Names the command of any output that follows the lines of another command. */
function withSources(parts: readonly JobPart[]): readonly TerminalPart[] {
  let previous: TerminalPart | undefined;
  return parts.map((each) => {
    const { command, ...part } = each;
    if (part.kind === 'command') previous = each;
    if (command === undefined || command === previous || part.kind === 'input') return part;
    previous = command;
    return { ...part, source: command.text };
  });
}

/** A finished command has its output under it. A running one, such as a watch, prints at the end. */
export function terminalAt(told: readonly TerminalEvent[], member: NodeId, until: FrameNumber): TerminalView {
  const parts: JobPart[] = [];
  let running: readonly number[] = [];
  const reading = new Set<number>();
  const commands = new Map<number, TerminalPart>();
  for (const { frame, node, fact } of told) {
    if (frame > until) break;
    if (node !== member) continue;
    if (fact === undefined) {
      running = [];
      reading.clear();
      if (parts.length > 0 && parts.at(-1)?.kind !== 'restart') parts.push({ kind: 'restart', text: '', frame });
    } else if (fact.type === 'JobStarted') {
      running = [...running, fact.job];
      const command: TerminalPart = { kind: 'command', text: fact.line, frame };
      parts.push(command);
      commands.set(fact.job, command);
    } else if (fact.type === 'Printed') {
      const kind = !fact.isError ? 'output' : fact.text.startsWith(NOTE_PREFIX) ? 'note' : 'error';
      parts.push({ kind, text: fact.text, frame, command: commands.get(fact.job) });
    } else if (fact.type === 'JobWaits') reading.add(fact.job);
    else if (fact.type === 'JobInput') {
      reading.delete(fact.job);
      parts.push({ kind: 'input', text: fact.line, frame, command: commands.get(fact.job) });
    } else if (fact.type === 'JobEnded') {
      reading.delete(fact.job);
      running = running.filter((job) => job !== fact.job);
      const command = commands.get(fact.job);
      if (fact.exit < 0) parts.push({ kind: 'interrupted', text: `${fact.exit}`, frame });
      if (fact.exit > 0) parts.push({ kind: 'exit', text: `${fact.exit}`, frame, command });
      if (fact.exit >= 0 && command !== undefined) gatherUnder(command, parts);
    }
  }
  return { parts: withSources(parts.slice(-MOST)), running, isReading: reading.size > 0 };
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

/** True if the shell has not found a command with which operators usually stop a member. */
export function triesToStopMember({ command = '', output }: Pick<CommandBlock, 'command' | 'output'>): boolean {
  const [, name] = /^(?:sudo +)?(kill|killall|systemctl(?= +(?:stop|kill|restart)\b))\b/.exec(command) ?? [];
  return name !== undefined && output.some(({ kind, text }) => kind === 'error' && text.includes(': not found'));
}

/** True if the shell has not found a command that is one of etcdctl's subcommands, as in `put a 1`. */
export function lacksEtcdctl({ command = '', output }: Pick<CommandBlock, 'command' | 'output'>): boolean {
  const [name = ''] = command.split(/\s/);
  const isNotFound = output.some(({ kind, text }) => kind === 'error' && text.includes(`: ${name}: not found`));
  return isNotFound && completionsOf('etcdctl ').includes(name);
}
