/** What the small picture of a preset shows: its cluster, and what happens to it first. Read from its file, without a run. */
import { PRESETS, presetHead } from './library.ts';

interface Sketch {
  /** Nodes that the cluster begins with. */
  readonly nodes: number;
  /** Nodes that join later. */
  readonly joining: number;
  /** Nodes on the smaller side of its first partition; 0 = none. */
  readonly apart: number;
  readonly crashes: boolean;
}

/** Undefined if there is no such preset. */
export function presetSketch(id: string): Sketch | undefined {
  const { text } = PRESETS.find((preset) => preset.id === id) ?? {};
  const cluster = presetHead(id)?.cluster;
  if (text === undefined || cluster === undefined) return undefined;
  const nodes = cluster.voters + cluster.learners;
  // A step may begin with its moment: `when leader 5: crash 5`.
  const commands = [...text.matchAll(/^ {2}(?:[a-z]+ [^:]*: )?((?:crash|add-machine|partition)\b.*)$/gm)].map(
    ([, command = '']) => command,
  );
  const does = (verb: string) => commands.filter((command) => command.startsWith(verb)).length;
  return { nodes, joining: does('add-machine'), apart: sizeOfSmallerSide(commands, nodes), crashes: does('crash') > 0 };
}

function sizeOfSmallerSide(commands: readonly string[], nodes: number): number {
  const groups = commands
    .find((command) => command.startsWith('partition '))
    ?.slice('partition '.length)
    .split(' | ');
  if (groups === undefined) return 0;
  const named = groups.filter((group) => group !== 'rest').map((group) => group.split(' ').length);
  const rest = nodes - named.reduce((sum, size) => sum + size, 0);
  return Math.min(...named, ...(groups.includes('rest') ? [rest] : []));
}
