/** The sizes at which a node is drawn, in pixels. */

/**
 * From largest to smallest. A `head` has its term beside it. `tiny` shows its term as a colour and has no timer, and a `dot` is only the shape of its role.
 */
export type Detail = 'full' | 'medium' | 'small' | 'head' | 'tiny' | 'dot';

interface NodeSize {
  /** Radius of the shape. */
  readonly radius: number;
  /** Radius of the disc that holds the shape of any role. */
  readonly extent: number;
  /** Radius of the halo that marks the node. */
  readonly halo: number;
}

export const NODE_SIZE: Readonly<Record<Detail, NodeSize>> = {
  full: { radius: 36, extent: 45, halo: 48 },
  medium: { radius: 25, extent: 32, halo: 35 },
  small: { radius: 18, extent: 22, halo: 26 },
  head: { radius: 12.5, extent: 15, halo: 17.5 },
  tiny: { radius: 10, extent: 11.5, halo: 13.5 },
  dot: { radius: 5, extent: 6, halo: 8 },
};

/** Distance from the centre of a candidate's diamond to its corners, in radii. */
export const DIAMOND = 1.22;
