/** The sizes of a node's three labels: the badge with its role, its note and its client. All lengths are in pixels. */
import type { StageLayout } from '../layout.ts';
import type { Detail } from '../node-size.ts';

/** Up to this many nodes, each label on a ring has a fixed place. A larger ring has such places only if it is roomy. */
export const MOST_WITH_PLACES = 9;

export interface LabelSizes {
  readonly font: number;
  /** The height of the badge, and of a line of the note. */
  readonly line: number;
  /** From the node's centre down to the badge's centre, and the usual width of a badge. Undefined if the node is too small for one. */
  readonly badge: { readonly y: number; readonly width: number } | undefined;
  /** From the node's centre to the near edge of a note above it, of a note below it, and of a label beside it. */
  readonly above: number;
  readonly below: number;
  readonly beside: number;
  /** The widths that a note and a client need for their usual words. */
  readonly noteWidth: number;
  readonly clientWidth: number;
  /** The heights of the client's figure, and of each of its lines. */
  readonly figure: number;
  readonly clientLine: number;
}

const COMPACT = { font: 12, line: 18, noteWidth: 78, clientWidth: 57, figure: 15, clientLine: 14 } as const;
const WITHOUT_BADGE: LabelSizes = { ...COMPACT, badge: undefined, above: 17, below: 17, beside: 17 };

const LABEL_SIZES: Readonly<Record<Detail, LabelSizes>> = {
  full: {
    font: 14,
    line: 23,
    badge: { y: 39, width: 76 },
    above: 50,
    below: 56,
    beside: 50,
    noteWidth: 100,
    clientWidth: 70,
    figure: 22,
    clientLine: 17,
  },
  medium: { ...COMPACT, badge: { y: 28, width: 64 }, above: 35, below: 41, beside: 32 },
  small: { ...COMPACT, badge: { y: 25, width: 64 }, above: 26, below: 38, beside: 25 },
  head: WITHOUT_BADGE,
  tiny: WITHOUT_BADGE,
  dot: WITHOUT_BADGE,
};

export function labelSizes(detail: Detail): LabelSizes {
  return LABEL_SIZES[detail];
}

export function hasFixedPlaces({ rows, places, isRoomy = false }: StageLayout): boolean {
  return rows === undefined && (isRoomy || places.length <= MOST_WITH_PLACES);
}

/** The distance that a label keeps from the edge of its band. */
export const EDGE = 2;

/** The room around a ring, measured from the centres of its outermost nodes. */
export interface Margins {
  readonly top: number;
  readonly side: number;
  readonly bottom: number;
}

/** Where a ring leaves room for notes: above and below it, only above it, or only at its sides. */
type NoteRoom = 'around' | 'above' | 'beside';

export function labelMargins(detail: Detail, room: NoteRoom): Margins {
  const { line, badge, above, below, beside, clientWidth } = labelSizes(detail);
  const badgeBottom = badge === undefined ? below : badge.y + line / 2;
  return {
    top: Math.ceil(above + (room === 'beside' ? 0 : line) + EDGE),
    side: beside + clientWidth + EDGE,
    bottom: Math.ceil((room === 'around' ? below + line : badgeBottom) + EDGE),
  };
}
