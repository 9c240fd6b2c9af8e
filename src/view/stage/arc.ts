/**
 * Places the nodes of a large cluster: the leader or the newest candidate in the middle, and the others around it in sectors, in as many
 * rows as they need. Nodes are as large as they can be without touching.
 */

import { pointRadial } from 'd3';
import type { NodeId } from '#raft';
import { perimeterOf } from './ellipse.ts';
import type { PlacedSector, Point, StageLayout } from './layout.ts';
import { plainLayout, smallestGap } from './layout.ts';
import type { Sector } from './level.ts';
import type { Detail } from './node-size.ts';
import { NODE_SIZE } from './node-size.ts';

export interface ArcOrder {
  readonly sectors: readonly Sector[];
  /** The node in the middle; 0 if there is none. */
  readonly leader: NodeId;
  /** The nodes that are drawn large; the one in the middle may be among them. */
  readonly focus: readonly NodeId[];
}

/** The sizes of most nodes, of the one in the middle and of the others in focus, and the number of rows. */
interface Plan {
  readonly detail: Detail;
  readonly hub: Detail;
  readonly chosen: Detail;
  readonly rows: number;
}

/** Below this shorter side, the arc takes the whole width, and the node in the middle is at most medium. */
const ROOMY = 400;
const WIDEST = 1.7;
const TALLEST = 1.25;
const MOST_ROWS = 4;
/** Pixels between the outer row and the edge of the stage, between two nodes, and between the node in the middle and the inner row. */
const GAP = { edge: 3, nodes: 1.5, hub: 10 };
/** Fractions of the outline between two sectors, and left open at the bottom if there is room. */
const BETWEEN = 0.025;
const OPEN = 0.09;
/** Segments of a sector's outline. */
const OUTLINE = 32;

function* plans(level: 'arc' | 'field', side: number): Generator<Plan> {
  const large: readonly (readonly [Detail, Detail])[] = [
    ...(side >= ROOMY ? [['full', 'medium'] as const] : []),
    ['medium', 'medium'],
    ['medium', 'small'],
    ['small', 'small'],
    ['tiny', 'tiny'],
  ];
  if (level === 'arc') for (const [hub, chosen] of large.slice(0, 2)) yield { detail: 'small', hub, chosen, rows: 1 };
  for (const detail of ['tiny', 'dot'] as const)
    for (const [hub, chosen] of large) for (let rows = 1; rows <= MOST_ROWS; rows++) yield { detail, hub, chosen, rows };
}

export function arcLayout(order: ArcOrder, level: 'arc' | 'field', width: number, height: number): StageLayout {
  for (const plan of plans(level, Math.min(width, height))) {
    const { layout, fits } = arrange(order, plan, level, width, height);
    if (fits && smallestGap(layout) >= 0) return layout;
  }
  return arrange(order, { detail: 'dot', hub: 'dot', chosen: 'dot', rows: MOST_ROWS }, level, width, height).layout;
}

/** Concentric ellipses. A position is a fraction of the outline, clockwise from the bottom, and a depth inwards from the outer row. */
function ellipses(width: number, height: number, margin: number) {
  const centre = { x: width / 2, y: height / 2 };
  const ry = Math.max(1, Math.min(height / 2 - margin, TALLEST * (width / 2 - margin)));
  const rx = Math.max(1, Math.min(width / 2 - margin, Math.min(width, height) < ROOMY ? width : ry * WIDEST));
  const radii = (depth: number) => [Math.max(1, rx - depth), Math.max(1, ry - depth)] as const;
  const known = new Map<number, ReturnType<typeof perimeterOf>>();
  const perimeter = (depth: number) => known.get(depth) ?? known.set(depth, perimeterOf(...radii(depth))).get(depth)!;
  const at = (fraction: number, depth: number): Point => {
    const [x, y] = pointRadial(perimeter(depth).angleAt(fraction) - Math.PI, 1);
    const [a, b] = radii(depth);
    return { x: Math.round((centre.x + x * a) * 2) / 2, y: Math.round((centre.y + y * b) * 2) / 2 };
  };
  return { centre, shorter: Math.min(rx, ry), at, lengthAt: (depth: number) => perimeter(depth).length };
}

type Ellipses = ReturnType<typeof ellipses>;

/** Consecutive nodes of one size: the depth and the node count of each of their rows, and the fraction of the outline that they need. */
interface Run {
  readonly nodes: readonly NodeId[];
  readonly rows: readonly { readonly depth: number; readonly count: number }[];
  readonly need: number;
}

function runOf(nodes: readonly NodeId[], depths: readonly number[], pitch: number, { lengthAt }: Ellipses): Run {
  const rows = depths.map((depth) => ({ depth, count: 0 }));
  const needOf = ({ depth, count }: (typeof rows)[number], more: number) => ((count + more) * pitch) / lengthAt(depth);
  for (const _ of nodes) rows.reduce((best, row) => (needOf(row, 1) < needOf(best, 1) ? row : best)).count++;
  return { nodes, rows, need: Math.max(...rows.map((row) => needOf(row, 0))) };
}

/** Splits a sector at its large nodes, each of which takes all rows. */
function runsOf(nodes: readonly NodeId[], focus: readonly NodeId[], plan: Plan, shape: Ellipses): readonly Run[] {
  const { extent } = NODE_SIZE[plan.detail];
  const pitch = 2 * extent + GAP.nodes;
  const depths = Array.from({ length: plan.rows }, (_, row) => row * (pitch + 1));
  const large = NODE_SIZE[plan.chosen].halo;
  const isLarge = (id: NodeId) => plan.chosen !== plan.detail && focus.includes(id);
  const groups: NodeId[][] = [];
  nodes.forEach((id, i) => {
    if (i === 0 || isLarge(id) || isLarge(nodes[i - 1] ?? 0)) groups.push([]);
    groups.at(-1)?.push(id);
  });
  const largeDepth = Math.max(large - extent, (depths.at(-1) ?? 0) / 2);
  return groups.map((group) =>
    isLarge(group[0] ?? 0) ? runOf(group, [largeDepth], 2 * large + GAP.nodes, shape) : runOf(group, depths, pitch, shape),
  );
}

function arrange({ sectors, leader, focus }: ArcOrder, plan: Plan, level: 'arc' | 'field', width: number, height: number) {
  const { extent } = NODE_SIZE[plan.detail];
  const shape = ellipses(width, height, extent + GAP.edge);
  const { centre, at } = shape;
  const runs = sectors.map(({ nodes }) => runsOf(nodes, focus, plan, shape));
  const need = runs.flat().reduce((sum, run) => sum + run.need, 0);
  const between = Math.min(BETWEEN, 0.25 / sectors.length);
  const spare = 1 - need - between * sectors.length;
  const open = between + Math.max(0, Math.min(OPEN - between, spare / 2));
  const stretch = (1 - open - between * (sectors.length - 1)) / need;
  const places: Point[] = Array.from({ length: Math.max(leader, ...sectors.flatMap(({ nodes }) => nodes)) }, () => centre);
  let fraction = open / 2;
  const spans = runs.map((own) => {
    const from = fraction;
    for (const { nodes, rows, need: share } of own) {
      const slots = rows.flatMap(({ depth, count }) => Array.from({ length: count }, (_, i) => ({ depth, part: (i + 0.5) / count })));
      for (const [i, { depth, part }] of slots.sort((a, b) => a.part - b.part).entries())
        places[(nodes[i] ?? 0) - 1] = at(fraction + part * share * stretch, depth);
      fraction += share * stretch;
    }
    fraction += between;
    return { from, to: fraction - between };
  });
  const inner = (plan.rows - 1) * (2 * extent + GAP.nodes + 1);
  // The free space between the inner row and the node in the middle.
  const room = shape.shorter - inner - extent - NODE_SIZE[plan.hub].halo;
  const large = new Map<NodeId, Detail>(focus.map((id) => [id, plan.chosen]));
  if (leader !== 0) large.set(leader, plan.hub);
  const layout: StageLayout = {
    ...plainLayout(centre, places, plan.detail, width, height),
    level,
    large,
    sectors: sectors.map((sector, i) => placeSector(sector, spans[i] ?? { from: 0, to: 0 }, shape, inner, extent)),
    walls: wallsOf(sectors, spans, between / 2, (part, isInner) => at(part, isInner ? inner + extent + Math.max(4, room * 0.6) : -extent)),
  };
  return { layout, fits: spare >= 0 && room >= (plan.hub === 'tiny' ? 0 : GAP.hub) };
}

/** Fractions of the outline. */
interface Span {
  readonly from: number;
  readonly to: number;
}

function pointsOver({ from, to }: Span, at: (fraction: number) => Point): readonly Point[] {
  return Array.from({ length: OUTLINE + 1 }, (_, step) => at(from + ((to - from) * step) / OUTLINE));
}

function placeSector(sector: Sector, { from, to }: Span, { at, lengthAt }: Ellipses, inner: number, extent: number): PlacedSector {
  const middle = (from + to) / 2;
  const thickness = inner + 2 * extent + 4;
  // The band's round caps extend beyond the ends of its line.
  const cap = Math.min((to - from) / 2, (inner / 2 + extent) / lengthAt(inner / 2));
  return {
    ...sector,
    // The band of messages ends away from the words.
    middle: at((from + middle) / 2, inner + extent + 2),
    words: at(middle, inner + extent + 16),
    outline: pointsOver({ from: from + cap, to: to - cap }, (fraction) => at(fraction, inner / 2)),
    thickness,
  };
}

/** A wall around each side but the first, which keeps the middle. */
function wallsOf(sectors: readonly Sector[], spans: readonly Span[], margin: number, at: (fraction: number, isInner: boolean) => Point) {
  const sides = new Map<number, Span>();
  sectors.forEach(({ side }, i) => {
    const span = spans[i];
    if (side > 0 && span !== undefined) sides.set(side, { from: sides.get(side)?.from ?? span.from - margin, to: span.to + margin });
  });
  return [...sides.values()].map((span) => [at(span.from, false), ...pointsOver(span, (part) => at(part, true)), at(span.to, false)]);
}
