/** Decides whose terminals the etcd view shows. */
import type { NodeId } from '#raft';
import type { Command, FrameNumber } from '#sim';
import type { TerminalEvent } from './history.ts';
import { hasTable } from './table.ts';
import { commandBlocks, terminalAt } from './terminal.ts';

/** A terminal stays on the stage while one of this many newest commands is its own. */
const RECENT_COMMANDS = 3;

/** Returns the member at which something was last typed or printed. */
export function lastActiveMember(told: readonly TerminalEvent[], until: FrameNumber): NodeId | undefined {
  return told.findLast(({ frame, fact }) => frame <= until && (fact?.type === 'JobStarted' || fact?.type === 'Printed'))?.node;
}

/**
 * Returns at most `most` members, ascending: the chosen one, and those with a running or recent command.
 * If the chosen member has just printed a table, only running commands take room away from it.
 */
export function shownMembers(told: readonly TerminalEvent[], until: FrameNumber, chosen: NodeId, most: number): readonly NodeId[] {
  const past = told.filter(({ frame, fact }) => frame <= until && (fact?.type === 'JobStarted' || fact?.type === 'Printed'));
  const recent = past.filter(({ fact }) => fact?.type === 'JobStarted').slice(-RECENT_COMMANDS);
  const newest = commandBlocks(terminalAt(told, chosen, until).parts).at(-1);
  const needsRoom = past.at(-1)?.node === chosen && (newest?.output.some(({ text }) => hasTable(text)) ?? false);
  const others = [...new Set(past.map(({ node }) => node).reverse())].filter(
    (node) =>
      node !== chosen &&
      ((!needsRoom && (node === past.at(-1)?.node || recent.some((each) => each.node === node))) ||
        terminalAt(told, node, until).running.length > 0),
  );
  return [chosen, ...others].slice(0, Math.max(1, most)).sort((a, b) => a - b);
}

/** Says whether a scenario's command lines print a table, which needs width, or have lines of input, which need height. */
export function largestContent(commands: readonly Command[]): 'table' | 'input' | undefined {
  const lines = commands.flatMap((command) => (command.type === 'run' ? [command.line] : []));
  if (lines.some((line) => /(-w|--write-out)[ =]table/.test(line))) return 'table';
  return lines.some((line) => line.includes('\n')) ? 'input' : undefined;
}
