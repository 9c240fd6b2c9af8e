/** English: a site's menu, the table of sites, and their fields in New cluster. */

export const SITES_EN = {
  actions: { crash: 'Crash the site', restart: 'Restart the site', isolate: 'Cut off the site', lead: 'Move the leader here' },
  whichMayFail: 'Which site may fail?',
  columns: { site: 'Site', voters: 'Voters', commit: 'Commit, if it leads', lost: 'If it is lost' },
  remaining: (count: number, voters: number): string => `${count} of ${voters}`,
  joint: (shares: readonly string[]): string => shares.join(' and '),
  survives: (remaining: string, time: string): string => `${remaining}: commit in ${time}`,
  stops: (remaining: string): string => `${remaining}: cannot commit`,
  twoSites: 'With two sites, one always has at least half of the voters, and its loss stops the cluster.',
  atLeast: 'A commit takes at least the time shown, which is the round trip to the nearest majority.',
  field: 'Sites',
  fieldMeans: 'Data centres or zones, each of which can fail as a whole.',
  layouts: {
    one: 'One site',
    zones: 'Three zones of one city',
    two: 'Two data centres (3 + 2)',
    three: 'Three data centres (2 + 2 + 1)',
    continents: 'Three continents (2 + 2 + 1)',
    own: 'Your own layout',
  },
  nameOf: (position: number): string => `Name of site ${position}`,
  badName: 'A name is a letter and up to 11 more letters, digits or hyphens, and is not “inside”.',
  sameName: 'Another site has this name.',
  votersIn: (name: string): string => `Voters in ${name}`,
  learnersIn: (name: string): string => `Learners in ${name}`,
  tooManyNodes: (most: number): string => `A cluster with sites starts with at most ${most} nodes.`,
  add: 'Add a site',
  remove: (name: string): string => `Remove ${name}`,
  roundTrips: 'Round trips, ms',
  raised: (time: string): string => `The election timeout is raised to ${time}, ten times the longest round trip, as etcd advises.`,
  timeout: {
    'below-advice': (time: string): string => `Your election timeout of ${time} is below the ten round trips that etcd advises.`,
    'too-short': (time: string): string => `Your election timeout of ${time} is under two round trips, so elections will often fail.`,
  },
  clusterName: (voters: readonly number[]): string => `${voters.length} sites, ${voters.join(' + ')} voters`,
};

export type SiteWords = typeof SITES_EN;
