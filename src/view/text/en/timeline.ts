/** English: the lanes and the marks of the timeline. */

export const TIMELINE_EN = {
  lanes: { term: 'Term', roles: 'Roles', faults: 'Faults', clients: 'Clients' },
  outage: 'No write was acknowledged',
  bookmark: (name: string) => `Bookmark: ${name}`,
  breakpoint: 'Stopped at a breakpoint',
};
