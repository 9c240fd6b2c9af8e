/** The incidents of `recordings` that the page offers. Addresses name them, so a name is never removed. `npm run examples` writes their files. */
export const EXAMPLE_INCIDENTS = ['leader-killed', 'leader-in-minority', 'stalled-disk-leader'] as const;
export type ExampleIncident = (typeof EXAMPLE_INCIDENTS)[number];
