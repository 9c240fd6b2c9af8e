/** The places of the labels where the nodes are too many for fixed ones: the nearest room that is free. */
import type { NodeId } from '#raft';
import { near } from '../candidates.ts';
import { bandOf, detailOf, placeOf, type StageLayout } from '../layout.ts';
import { aroundNode, isOnLink } from '../node-space.ts';
import { type Area, crosses, type Segment, type Size, type Space } from '../space.ts';
import { wallPart } from '../walls.ts';
import { badgeSlot, leadOver } from './badge.ts';
import type { ClientSlot, LabelPlaces, NotePart } from './label-places.ts';
import { labelSizes } from './label-sizes.ts';
import { isAmber, isImportant, type NoteItem, widthsOf } from './note.ts';
import { linesIn, slotAt } from './slot.ts';

/** The distances from a node that are tried, in pixels. The larger ones get past its badge. */
const GAPS = [4, 10, 18];
/** Pixels from its node within which a label that points at the node may stand. */
const REACH = 120;
/** Pixels between a label and the middle of the amber arrow. */
const ARROW_CLEARANCE = 6;

export function crowdPlaces(layout: StageLayout, space: Space, arrow: Segment | undefined): LabelPlaces {
  function isFree(node: NodeId, area: Area): boolean {
    const coversArrow = arrow !== undefined && crosses(area, arrow, ARROW_CLEARANCE);
    return !coversArrow && space.isFree(area) && wallPart(layout.walls, placeOf(layout, node), area) === undefined;
  }

  /** Returns room of the first size that fits beside the node. It lies on the links only if nothing else is free. */
  function beside(node: NodeId, sizes: readonly Size[], { mayCoverLinks = true, isCause = false } = {}): Area | undefined {
    let onLinks: Area | undefined;
    for (const size of sizes) {
      for (const area of aroundNode(layout, node, size, GAPS)) {
        if (!isFree(node, area) || (!isCause && leadOver(layout, node, area) <= 0)) continue;
        if (!isOnLink(layout, node, area)) return area;
        onLinks ??= area;
      }
    }
    return mayCoverLinks ? onLinks : undefined;
  }

  function nearby(node: NodeId, size: Size): Area | undefined {
    for (const area of near(bandOf(layout, node).box, placeOf(layout, node), REACH, size)) if (isFree(node, area)) return area;
    return undefined;
  }

  function clients(node: NodeId): readonly ClientSlot[] {
    const { clientWidth, clientLine, figure } = labelSizes(detailOf(layout, node));
    const least = { width: clientWidth, height: 2 * clientLine };
    const sizes = [2, 1.4].flatMap((factor) => [figure, 0].map((extra) => ({ width: factor * least.width, height: least.height + extra })));
    const area = beside(node, [...sizes, least]) ?? nearby(node, least);
    return area === undefined ? [] : [{ ...slotAt(area, placeOf(layout, node).x), isApart: leadOver(layout, node, area) < clientLine }];
  }

  function note(node: NodeId, items: readonly NoteItem[]): readonly NotePart[] {
    const sizes = labelSizes(detailOf(layout, node));
    const [first, second] = items;
    if (first === undefined) return [];
    const oneLine = widthsOf(first, sizes).map((width) => ({ width: width + 1, height: sizes.line }));
    const secondWidth = second && (widthsOf(second, sizes)[0] ?? 0) + 1;
    const twoLines = secondWidth ? oneLine.map(({ width }) => ({ width: Math.max(width, secondWidth), height: 2 * sizes.line })) : [];
    // The arrow or the halo shows whose cause it is, so that may stand further away.
    const isCause = first.type === 'words' && isAmber(first.tone);
    const shortestCause = isCause ? oneLine.at(-1) : undefined;
    const area =
      beside(node, [...twoLines, ...oneLine], { mayCoverLinks: isImportant(first), isCause }) ??
      (shortestCause && nearby(node, shortestCause));
    return area === undefined ? [] : [{ items, lines: linesIn(slotAt(area, placeOf(layout, node).x), area.height / sizes.line) }];
  }

  return { badge: (node) => badgeSlot(layout, node), clients, note };
}
