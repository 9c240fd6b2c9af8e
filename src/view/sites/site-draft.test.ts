import { expect, test } from 'vitest';
import { fromCompact, readSiteOptions, SITE_LAYOUTS } from '#scenario';
import { NEW_CLUSTER } from '#sim';
import { clusterWithSites, draftOf, isRetimed, retimed, timeoutVerdict, withoutSite, withSite } from './site-draft.ts';

const clusterOf = (layout) => ({ ...NEW_CLUSTER, ...readSiteOptions(SITE_LAYOUTS[layout], {}).options });

test.each(Object.keys(SITE_LAYOUTS))('the draft of the layout “%s” gives its cluster back', (layout) => {
  expect(clusterWithSites(NEW_CLUSTER, draftOf(clusterOf(layout)))).toEqual(clusterOf(layout));
});

test('a site is removed with its round trips, and a new one is as far as the furthest', () => {
  const { sites, roundTrips } = clusterWithSites(NEW_CLUSTER, withSite(withoutSite(draftOf(clusterOf('three')), 1), 'D'));
  expect(sites.map(({ name, nodes }) => `${name} ${nodes}`)).toEqual(['East 1,2', 'West 3', 'D 4']);
  expect(roundTrips.between.map(([, , time]) => time)).toEqual([70_000, 70_000, 70_000]);
});

test('learners are numbered after all voters, and the cluster is valid', () => {
  const draft = draftOf(clusterOf('two'));
  const cluster = clusterWithSites(NEW_CLUSTER, { ...draft, sites: draft.sites.map((site) => ({ ...site, learners: 1 })) });
  expect(cluster).toMatchObject({ voters: 5, learners: 2, sites: [{ nodes: [1, 2, 3, 6] }, { nodes: [4, 5, 7] }] });
  expect(fromCompact({ v: 1, n: 'test', s: 1, c: cluster, a: [] })).toMatchObject({ ok: true });
});

test.each([
  ['zones', 150, 50, 1_000_000],
  ['two', 300, 50, 1_000_000],
  ['three', 700, 70, 1_400_000],
  ['continents', 2_200, 220, 4_400_000],
])('the layout “%s” gets a timeout of %i ms and a heartbeat of %i ms', (layout, electionTick, heartbeatTick, callTimeout) => {
  const cluster = retimed(clusterOf(layout), false);
  expect(cluster).toMatchObject({ electionTick, heartbeatTick, callTimeout });
  expect([isRetimed(cluster, NEW_CLUSTER), timeoutVerdict(cluster)]).toEqual([true, undefined]);
});

test.each([
  [139, 'too-short'],
  [140, 'below-advice'],
  [900, undefined],
])('a typed timeout of %i ms stays, and its verdict is %s', (electionTick, verdict) => {
  const cluster = retimed({ ...clusterOf('three'), electionTick }, true);
  expect([cluster.electionTick, isRetimed(cluster, NEW_CLUSTER), timeoutVerdict(cluster)]).toEqual([electionTick, false, verdict]);
});
