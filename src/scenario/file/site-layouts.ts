/** Common layouts, in the words of a file. New cluster offers them, and a built-in experiment compares them. */
export const SITE_LAYOUTS = {
  zones: { sites: 'A 1 | B 2 | C 3', roundTrips: '2ms' },
  two: { sites: 'East 1 2 3 | West 4 5', roundTrips: '30ms' },
  three: { sites: 'East 1 2 | Central 3 4 | West 5', roundTrips: 'East <-> Central 20ms | East <-> West 70ms | 50ms' },
  continents: { sites: 'America 1 2 | Europe 3 4 | Asia 5', roundTrips: 'America <-> Europe 80ms | America <-> Asia 160ms | 220ms' },
} as const;
export type SiteLayout = keyof typeof SITE_LAYOUTS;
