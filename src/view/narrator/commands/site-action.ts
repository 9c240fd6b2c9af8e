/** Recognises the commands that together crash, restart or cut off whole sites. */
import { type Frame, type SiteVerb, sitesAmong, wholeSites } from '#sim';
import { sidesOf } from '../../network/partition.ts';
import type { NarratedRun } from '../../step/run.ts';
import type { GivenCommand } from '../range/command-scenes.ts';

interface SiteAction {
  readonly verb: SiteVerb;
  readonly names: readonly string[];
}

/** `group` holds consecutive commands of one kind. Returns undefined unless they concern exactly the nodes of some sites. */
export function siteActionOf(
  run: Pick<NarratedRun, 'frame' | 'setup'>,
  group: readonly [GivenCommand, ...GivenCommand[]],
): SiteAction | undefined {
  const { command, frame } = group.at(-1) ?? group[0];
  const after = run.frame(frame);
  const sites = sitesAmong(run.setup(), after.nodes.length);
  if (sites.length === 0) return undefined;
  if (command.type === 'crash' || command.type === 'restart') {
    const ids = group.flatMap((given) => ('node' in given.command ? given.command.node : []));
    const names = wholeSites(sites, ids);
    return names && { verb: command.type, names };
  }
  if (command.type !== 'partition' && command.type !== 'topology') return undefined;
  const earlier = sidesOf(after.nodes.length, run.frame(group[0].frame - 1).links).map(String);
  const fresh = sidesOf(after.nodes.length, after.links).filter((side) => !earlier.includes(`${side}`));
  if (fresh.length !== 2 || !isDividedCleanly(after)) return undefined;
  // Of two sides, the command names first the one that it cuts off.
  const named = command.type === 'partition' ? fresh.find((side) => `${side}` === `${command.groups[0]}`) : undefined;
  const names = wholeSites(sites, named ?? fresh.toSorted((a, b) => a.length - b.length)[0] ?? []);
  return names && { verb: 'isolate', names };
}

/** True if the cuts are exactly those between the sides. */
function isDividedCleanly({ nodes, links }: Frame): boolean {
  const across = sidesOf(nodes.length, links).reduce((sum, { length }) => sum + length * (nodes.length - length), 0);
  return links.filter(({ cut }) => cut).length === across;
}
