/** The sizes at which a node is drawn, in pixels. */

/**
 * From largest to smallest. `medium` has no strip of entries, `small` no role letter, `tiny` shows its term as a colour and has no
 * timer, and a `dot` is only the shape of its role.
 */
export type Detail = 'full' | 'medium' | 'small' | 'tiny' | 'dot';

export interface NodeSize {
  /** Radius of the shape. */
  readonly radius: number;
  /** Radius of the timer ring; 0 if there is none. */
  readonly timer: number;
  /** Radius of the disc that holds the shape, the timer and the term. */
  readonly extent: number;
  /** Radius of the circle on which a candidate's votes lie; 0 if they are not drawn. */
  readonly votes: number;
  /** Radius of one vote. */
  readonly vote: number;
}

export const NODE_SIZE: Readonly<Record<Detail, NodeSize>> = {
  full: { radius: 32, timer: 41, extent: 45, votes: 52, vote: 5 },
  medium: { radius: 22, timer: 28, extent: 32, votes: 38, vote: 4 },
  small: { radius: 14, timer: 18.5, extent: 22, votes: 25, vote: 2.5 },
  tiny: { radius: 10, timer: 0, extent: 11.5, votes: 0, vote: 0 },
  dot: { radius: 5, timer: 0, extent: 6, votes: 0, vote: 0 },
};

/** Distance from a node's centre to the outer edge of one row of votes, or of the node if it draws none. */
export function votesExtent(detail: Detail): number {
  const { extent, votes, vote } = NODE_SIZE[detail];
  return Math.max(extent, votes + vote + 1);
}

const CROWD = 16;

export interface VoteRow {
  /** Radians, clockwise from the top. Empty if the node is too small to show its votes. */
  readonly angles: readonly number[];
  readonly radius: number;
  /** Radius of one vote. */
  readonly size: number;
}

/** Places `count` votes above a candidate, or all around it if they need the room. A joint configuration has rows 0 and 1. */
export function voteRow(detail: Detail, count: number, row: number): VoteRow {
  const { votes, vote } = NODE_SIZE[detail];
  // A small node in a large cluster has neighbours where its votes would be.
  if (votes === 0 || (detail === 'small' && count >= CROWD)) return { angles: [], radius: 0, size: 0 };
  const pitch = 2 * vote + 3;
  const radius = votes + row * (pitch - 1);
  const step = Math.min(pitch / radius, (2 * Math.PI) / count);
  const angles = Array.from({ length: count }, (_, i) => (i - (count - 1) / 2) * step);
  return { angles, radius, size: Math.max(1.5, Math.min(vote, (step * radius) / 2 - 0.75)) };
}
