/** The arrow of the message that has caused a step, from its sender to its receiver, or the label of a cause inside a node. */

import type { Message, NodeId } from '#raft';
import { messageShape } from '../frame/index.ts';
import { along, near } from './candidates.ts';
import { bandOf, type Point, type StageLayout } from './layout.ts';
import { type MessageName, placeName, type WantedName } from './message-names.ts';
import { aroundNode, isOnLink } from './node-labels.ts';
import { hasFixedPlaces } from './places/label-sizes.ts';
import { ringRoute, rowRoute } from './routes.ts';
import { nameSlots, slotsInBand } from './row-labels.ts';
import { type Area, crosses, distanceTo, type Segment, type Size, type Space } from './space.ts';
import { TOKEN, tokenSide } from './token.ts';

export interface DrawnCause {
  /** Undefined if the name stands in the note of the message's sender. */
  readonly name: WantedName | undefined;
  /** The line that tokens and names keep clear of. */
  readonly line?: Segment;
}

export interface CauseArrow extends DrawnCause {
  readonly line: Segment;
  readonly thickness: number;
  /** SVG paths: the shaft is stroked, and the head is filled. */
  readonly shaft: string;
  readonly head: string;
}

/** The fractions of the arrow beside which its name may stand, best first. */
const NAME_AT = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];
/** Pixels from the middle of the arrow within which a name without such a place looks for room. */
const NAME_REACH = 96;

/** Pixels between a node and the label of its timer or disk write, best first. */
const TRIGGER_GAPS = [2, 10, 20];

function causeName(layout: StageLayout, key: string, wordings: readonly string[]): MessageName {
  return {
    key: `cause ${key} ${wordings[0]}`,
    wordings: layout.isInset ? [] : wordings,
    fontSize: tokenSide(layout) === TOKEN.large ? 16 : 12,
    term: undefined,
  };
}

export function triggerLabel(layout: StageLayout, node: NodeId, wordings: readonly string[]): DrawnCause {
  if (layout.rows === undefined) {
    const around = (size: Size): readonly Area[] => TRIGGER_GAPS.flatMap((gap) => [...aroundNode(layout, node, size, false, gap)]);
    const places = [(size: Size) => around(size).filter((area) => !isOnLink(layout, node, area)), around];
    return { name: { ...causeName(layout, `${node}`, wordings), places } };
  }
  return { name: nameInRows(layout, causeName(layout, `${node}`, wordings), [node]) };
}

/** Returns the space for messages. A label at a node has few possible places, so its shortest wording keeps one of them. */
export function spaceBesideCause(space: Space, cause: DrawnCause | undefined): Space {
  if (cause?.name === undefined || cause.line !== undefined) return space;
  const rest = space.fork();
  placeName(rest, { ...cause.name, wordings: cause.name.wordings.slice(-1) }, []);
  return rest;
}

/** A name stands in the row of one of its nodes. In any other row, it begins with their numbers if they fit. */
function nameInRows(layout: StageLayout, name: MessageName, nodes: readonly [NodeId, ...NodeId[]]): WantedName {
  const inRows = (size: Size): readonly Area[] => nodes.flatMap((node) => nameSlots(layout, node, size));
  const inBand = (size: Size): readonly Area[] => slotsInBand(layout, nodes[0], size);
  const numbered = name.wordings.map((wording) => `${nodes.join('→')}: ${wording}`);
  return { ...name, places: [inRows], fallback: { wordings: [...numbered, ...name.wordings], places: [inBand] } };
}

/** Returns undefined if one of the two nodes is not on the stage. */
export function causeArrow(
  layout: StageLayout,
  message: Pick<Message, 'type' | 'from' | 'to'>,
  wordings: readonly string[],
): CauseArrow | undefined {
  const { from, to } = message;
  if (from === to || [from, to].some((node) => layout.places[node - 1] === undefined)) return undefined;
  const name = causeName(layout, `${from} ${to}`, wordings);

  if (layout.rows !== undefined) {
    const isReply = messageShape(message.type) === 'reply';
    const { line, pathTo } = rowRoute(layout, from, to, isReply);
    const tip = { x: layout.rows.headsStart + 5, y: line.to.y };
    const { head } = arrowPaths({ from: line.to, to: tip }, 5);
    // The sender's row comes first, which leaves the receiver's row to its reply.
    return { line, thickness: 4, shaft: pathTo(line.to, 'sign'), head, name: nameInRows(layout, name, [from, to]) };
  }

  const { line } = ringRoute(layout, from, to);
  const thickness = Math.round(tokenSide(layout) * 0.3);
  if (hasFixedPlaces(layout)) return { line, thickness, ...arrowPaths(line, thickness), name: undefined };

  const middle = { x: (line.from.x + line.to.x) / 2, y: (line.from.y + line.to.y) / 2 };
  const { box } = bandOf(layout, to);
  const isInBand = ({ y, height }: Area): boolean => y - height / 2 >= box.top && y + height / 2 <= box.bottom;
  const leavesEnds = (area: Area): boolean => [line.from, line.to].every((end) => distanceTo(area, end) > 4 * thickness);
  const atArrow = (size: Size): readonly Area[] => [
    ...besideLine(line, thickness, size).filter(isInBand),
    ...[...along(line.from, line.to, 0.5, size)].filter(leavesEnds),
  ];
  const nearby = (size: Size): readonly Area[] =>
    [...near(box, middle, NAME_REACH, size)].filter((area) => !crosses(area, line, thickness));
  const places = [atArrow, nearby];
  return { line, thickness, ...arrowPaths(line, thickness), name: { ...name, places } };
}

function directionOf({ from, to }: Segment): Point & { readonly length: number } {
  const length = Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length, length };
}

export function arrowPaths(line: Segment, thickness: number): Pick<CauseArrow, 'shaft' | 'head'> {
  const { x, y, length } = directionOf(line);
  const head = Math.min(3 * thickness, length * 0.7);
  const point = (back: number, aside: number): string =>
    `${(line.to.x - x * back - y * aside).toFixed(1)} ${(line.to.y - y * back + x * aside).toFixed(1)}`;
  return {
    shaft: `M${point(length, 0)}L${point(head, 0)}`,
    head: `M${point(0, 0)}L${point(head, 1.5 * thickness)}L${point(head, -1.5 * thickness)}Z`,
  };
}

/** Returns areas at the distance `gap` from a line. Its right-hand side comes first, because the opposite lane is on its left. */
function besideLine(line: Segment, gap: number, size: Size): readonly Area[] {
  const { x, y, length } = directionOf(line);
  const distance = gap + (Math.abs(y) * size.width + Math.abs(x) * size.height) / 2;
  return [distance, -distance].flatMap((aside) =>
    NAME_AT.map((part) => ({ ...size, x: line.from.x + x * length * part - y * aside, y: line.from.y + y * length * part + x * aside })),
  );
}
