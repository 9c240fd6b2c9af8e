/** Describes a partial network by its shape, such as "Only node 1 reaches the others". */
import type { NodeId } from '#raft';
import { type Frame, isBlocked, isRunning, type LinkView, linkBetween, nodeOf } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { linkNames, type Way } from '../text/link-names.ts';
import { isPartial, openWays, shapingLinks } from './partial.ts';
import { sidesOf } from './partition.ts';

type ShapeWords = Catalogue['network']['shape'];

/** A sentence counts the links if it would have to list more than this. */
const MOST_LISTED_LINKS = 6;
/** A longer chain is described by its ends. */
const MOST_LISTED_NODES = 9;

/** The nodes that are not cut off, and the directions between them. */
interface Network {
  readonly ids: readonly NodeId[];
  readonly links: readonly LinkView[];
  readonly open: readonly Way[];
  readonly blocked: readonly Way[];
}

/** Returns one sentence without its full stop. A healthy network and a plain partition have no shape, and return undefined. */
export function shapeText(text: Catalogue, frame: Pick<Frame, 'nodes' | 'links'>): string | undefined {
  const parts = shapeParts(text, frame);
  return parts && (parts.cutOff.length === 0 ? parts.shape : text.network.shape.besideCutOff(parts.cutOff, parts.shape));
}

/** Returns the nodes that are cut off from all others, and the shape of the rest. */
export function shapeParts(
  text: Catalogue,
  frame: Pick<Frame, 'nodes' | 'links'>,
): { readonly cutOff: readonly NodeId[]; readonly shape: string } | undefined {
  const count = frame.nodes.length;
  const links = shapingLinks(count, frame.links);
  const sides = sidesOf(count, frame.links);
  if (!isPartial(sides, links)) return undefined;
  const cutOff = sides.filter(({ length }) => length === 1).flat();
  const ids = frame.nodes.map(({ id }) => id).filter((id) => !cutOff.includes(id));
  const ways = ids.flatMap((from) => ids.filter((to) => to !== from).map((to): Way => [from, to]));
  const { open = [], blocked = [] } = Object.groupBy(ways, ([from, to]) => (isBlocked(linkBetween(links, from, to)) ? 'blocked' : 'open'));
  const network = { ids, links, open, blocked };
  const words = text.network.shape;
  // A node that does not run reaches nobody, whatever its links allow.
  const running = ids.filter((id) => isRunning(nodeOf(frame.nodes, id)));
  const shape =
    aroundNodeText(words, network, running) ?? pathText(words, network) ?? leavesText(words, network, running) ?? linksText(words, network);
  return { cutOff, shape };
}

/** Recognises the shapes that one node explains: it is the hub, it receives nothing, or it sends nothing. */
function aroundNodeText(words: ShapeWords, { ids, open, blocked }: Network, candidates: readonly NodeId[]): string | undefined {
  const others = ids.length - 1;
  if (others < 2) return undefined;
  const hub = open.length === 2 * others ? candidates.find((id) => open.every((way) => way.includes(id))) : undefined;
  if (hub !== undefined) return words.hub(hub);
  if (blocked.length !== others) return undefined;
  const deaf = candidates.find((id) => blocked.every(([, to]) => to === id));
  if (deaf !== undefined) return words.onlySends(deaf);
  const mute = candidates.find((id) => blocked.every(([from]) => from === id));
  return mute === undefined ? undefined : words.onlyReceives(mute);
}

/** Recognises a chain and a ring: one path that works in both directions and visits every node. */
function pathText(words: ShapeWords, { ids, links, open }: Network): string | undefined {
  if (ids.length < 3 || open.some(([from, to]) => openWays(links, from, to) !== 'both')) return undefined;
  const neighboursOf = (id: NodeId): readonly NodeId[] => open.flatMap(([from, to]) => (from === id ? to : []));
  if (ids.some((id) => neighboursOf(id).length > 2)) return undefined;
  const end = ids.find((id) => neighboursOf(id).length === 1);
  const path: NodeId[] = [];
  for (let next = end ?? ids[0]; next !== undefined; next = neighboursOf(next).find((id) => !path.includes(id))) path.push(next);
  if (path.length < ids.length) return undefined;
  if (end === undefined) return words.ring;
  return path.length > MOST_LISTED_NODES ? words.longChain(end, path.at(-1) ?? end) : words.chain(path);
}

/** Recognises one or two nodes that each have a single neighbour, while all other links work. Two links are simpler to list. */
function leavesText(words: ShapeWords, { ids, links, open, blocked }: Network, running: readonly NodeId[]): string | undefined {
  if (linkNames(blocked).length <= 2 || open.some(([from, to]) => openWays(links, from, to) !== 'both')) return undefined;
  const leaves = ids.map((id) => open.filter(([from]) => from === id)).flatMap((ways) => (ways.length === 1 ? ways : []));
  const explainsAll = blocked.every((way) => leaves.some(([leaf]) => way.includes(leaf)));
  const [first, second] = leaves;
  if (first === undefined || leaves.length > 2 || !explainsAll || !leaves.flat().every((id) => running.includes(id))) return undefined;
  return second === undefined ? words.leaf(...first) : words.twoLeaves(...first, ...second);
}

/** Lists the blocked links or the open ones, whichever are fewer. */
function linksText(words: ShapeWords, { ids, links, open, blocked }: Network): string {
  const [openNames, blockedNames] = [linkNames(open), linkNames(blocked)];
  const areCut = blocked.every(([from, to]) => linkBetween(links, from, to)?.cut);
  if (Math.min(openNames.length, blockedNames.length) > MOST_LISTED_LINKS)
    return words.blockedCount(blockedNames.length, (ids.length * (ids.length - 1)) / 2, areCut);
  if (blockedNames.length <= openNames.length) return words.onlyBlocked(blockedNames, areCut);
  return open.length === 0 ? words.noneOpen : words.onlyOpen(openNames);
}
