/** The form of a link sends all its settings, but only those that change are worth naming. */
import { baseDelay, type ClusterSetup, type Command, type Frame, linkBetween } from '#sim';

type LinkCommand = Extract<Command, { readonly type: 'link' }>;

const SETTINGS = ['latency', 'jitter', 'loss', 'duplicate', 'reorder', 'hold'] as const;

/** Returns the command without the settings that its directions already had in the frame before it. */
export function changedSettings(command: LinkCommand, { links }: Frame, setup: ClusterSetup): LinkCommand {
  const { from, to, both } = command;
  const settingsOf = (a: number, b: number) => linkBetween(links, a, b) ?? { ...setup, ...baseDelay(setup, a, b), hold: false };
  const earlier = [settingsOf(from, to), ...(both ? [settingsOf(to, from)] : [])];
  const unchanged = SETTINGS.filter((name) => earlier.every((link) => link[name] === command[name]));
  return { ...command, ...Object.fromEntries(unchanged.map((name) => [name, undefined])) };
}
