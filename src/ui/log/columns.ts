/** From this many nodes on, nodes with equal logs share a row. */
export const FOLD_FROM = 16;
/** From this many nodes on, a histogram shows the followers' match indexes. */
export const HISTOGRAM_FROM = 32;
