/** From this many nodes on, nodes with equal logs share a row. */
export const FOLD_FROM = 16;
/** Milliseconds between updates during the playback of a large cluster, whose shared rows regroup faster than they can be read. */
export const FOLDED_UPDATE = 250;
/** The shared rows of a large cluster regroup at every step, so their height is that of a fixed number. */
export const SHARED_ROWS = 7;
