/** The sites of a cluster as a form edits them, and the timing that suits their distances. */
import {
  type ClusterSetup,
  DEFAULT_SETUP,
  INSIDE_ROUND_TRIP,
  isTimeoutTooShort,
  longestRoundTrip,
  ROUND_TRIPS_PER_TIMEOUT,
  type RoundTrip,
  roundTripBetween,
  sitePairs,
  sitesAmong,
  type VirtualTime,
} from '#sim';

interface DraftSite {
  readonly name: string;
  readonly voters: number;
  readonly learners: number;
  /** To each of the earlier sites. */
  readonly roundTrips: readonly VirtualTime[];
}

export interface SiteDraft {
  readonly sites: readonly DraftSite[];
  readonly inside: VirtualTime;
}

/** Returns undefined unless the nodes with which the cluster starts are in several sites. */
export function draftOf(setup: Pick<ClusterSetup, 'sites' | 'roundTrips' | 'voters' | 'learners'>): SiteDraft | undefined {
  const started = sitesAmong(setup, setup.voters + setup.learners);
  const sites = started.map(({ name, nodes }, position) => {
    const voters = nodes.filter((id) => id <= setup.voters).length;
    const roundTrips = started.slice(0, position).map((other) => roundTripBetween(setup, nodes[0] ?? 0, other.nodes[0] ?? 0));
    return { name, voters, learners: nodes.length - voters, roundTrips };
  });
  return sites.length < 2 ? undefined : { sites, inside: setup.roundTrips?.inside ?? INSIDE_ROUND_TRIP };
}

/** The new site has one voter, and is as far from all others as the furthest two are from each other. */
export function withSite(draft: SiteDraft, name: string): SiteDraft {
  const longest = Math.max(...draft.sites.flatMap(({ roundTrips }) => roundTrips));
  return { ...draft, sites: [...draft.sites, { name, voters: 1, learners: 0, roundTrips: draft.sites.map(() => longest) }] };
}

export function withoutSite(draft: SiteDraft, position: number): SiteDraft {
  const sites = draft.sites.toSpliced(position, 1).map((site) => ({ ...site, roundTrips: site.roundTrips.toSpliced(position, 1) }));
  return { ...draft, sites };
}

/** A site that had only learners gets a voter. */
export function withoutLearners(draft: SiteDraft): SiteDraft {
  return { ...draft, sites: draft.sites.map((site) => ({ ...site, voters: Math.max(1, site.voters), learners: 0 })) };
}

/** Numbers the voters site by site, and then the learners. */
export function clusterWithSites(cluster: ClusterSetup, { sites, inside }: SiteDraft): ClusterSetup {
  const homes = (['voters', 'learners'] as const).flatMap((kind) =>
    sites.flatMap((site) => Array.from({ length: site[kind] }, () => site)),
  );
  const voters = sites.reduce((sum, site) => sum + site.voters, 0);
  const between = sitePairs(sites).map(([one, other]): RoundTrip => [one.name, other.name, other.roundTrips[sites.indexOf(one)] ?? 0]);
  return {
    ...cluster,
    voters,
    learners: homes.length - voters,
    latency: DEFAULT_SETUP.latency,
    sites: sites.map((site) => ({ name: site.name, nodes: homes.flatMap((home, position) => (home === site ? position + 1 : [])) })),
    roundTrips: { inside, between },
  };
}

function advisedTimeout({ roundTrips }: ClusterSetup): VirtualTime {
  return roundTrips === undefined ? 0 : ROUND_TRIPS_PER_TIMEOUT * longestRoundTrip(roundTrips);
}

/** Raises the election timeout to what etcd advises, unless the user has chosen it. The heartbeat and the clients' patience follow. */
export function retimed(cluster: ClusterSetup, keepsTimeout: boolean): ClusterSetup {
  const advised = advisedTimeout(cluster);
  const patient = { ...cluster, callTimeout: Math.max(cluster.callTimeout, 2 * advised) };
  const electionTick = Math.ceil(advised / cluster.tick);
  if (keepsTimeout || electionTick <= cluster.electionTick) return patient;
  return { ...patient, electionTick, heartbeatTick: Math.max(cluster.heartbeatTick, Math.floor(electionTick / 10)) };
}

/** True if the cluster's timing is what `retimed` makes of the `usual` one. */
export function isRetimed(cluster: ClusterSetup, usual: ClusterSetup): boolean {
  const { tick, electionTick, heartbeatTick } = usual;
  const expected = retimed({ ...cluster, tick, electionTick, heartbeatTick }, false);
  return (['tick', 'electionTick', 'heartbeatTick'] as const).every((option) => cluster[option] === expected[option]);
}

export function timeoutVerdict(cluster: ClusterSetup): 'too-short' | 'below-advice' | undefined {
  if (isTimeoutTooShort(cluster)) return 'too-short';
  return cluster.electionTick * cluster.tick < advisedTimeout(cluster) ? 'below-advice' : undefined;
}
