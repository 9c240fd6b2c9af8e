/** Paths in a square of 20. */
export const ICONS = {
  plot: 'M3 3v14h14M5 15c5 0 3-9 11-10',
  up: 'm5 12.5 5-5 5 5',
  earlier: 'M16 10H4m5-5-5 5 5 5',
  later: 'M4 10h12m-5-5 5 5-5 5',
  remove: 'M4.5 6h11M8 6V4h4v2M6 6l.7 10h6.600L14 6',
} as const;
