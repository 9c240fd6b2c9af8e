import type { NodeId } from '#raft';
import { type Frame, linkBetween } from '#sim';
import { sidesOf } from '../../network/partition.ts';

/** Returns the side that a change of the network has made of several others, if it cuts nothing and a partition remains. */
export function joinedSide(before: Frame, after: Frame): readonly NodeId[] | undefined {
  if (after.links.some(({ cut, from, to }) => cut && !linkBetween(before.links, from, to)?.cut)) return undefined;
  const earlier = sidesOf(before.nodes.length, before.links).map(String);
  const sides = sidesOf(after.nodes.length, after.links);
  const [side, another] = sides.filter((each) => !earlier.includes(`${each}`));
  const isWhole = !after.links.some(({ cut, from, to }) => cut && side?.includes(from) && side.includes(to));
  return sides.length > 1 && another === undefined && isWhole ? side : undefined;
}
