/** Finds the claims that name sites: what a commit has cost, and which sites are down or apart. */
import type { NodeId } from '#raft';
import { type Frame, type Half, isRunning, roundTripBetween, type SiteSetup, siteOf, sitesAmong, wholeSites } from '#sim';
import type { RequestFate } from '../../summary/facts.ts';
import { pathOf } from '../../summary/request-path.ts';
import { sharesOf } from '../../summary/shares.ts';
import type { Candidate, Claim } from '../claims/claim.ts';
import type { DistantSite } from '../claims/time.ts';
import type { Range } from './range.ts';
import { isSlowedDown } from './time.ts';

/**
 * Gives a write's latency together with the site that completed its majority. `majority` has the voters that had acknowledged it.
 * Returns undefined if anything but the distances and the usual disk writes has delayed the write.
 */
export function siteCommit({ run }: Range, request: RequestFate, majority: readonly NodeId[]): Candidate {
  const setup = run.setup();
  const [time, leader] = [request.answered?.latency, request.committed?.node];
  if (setup.sites === undefined || !time || leader === undefined || majority.length === 0) return undefined;
  const shares = sharesOf(pathOf(run, request));
  if (!shares.every(({ kind }) => ['network', 'disk', 'apply'].includes(kind)) || isSlowedDown(run, request, shares)) return undefined;
  const distant = (node: NodeId): DistantSite => {
    const site = siteOf(setup, node);
    return { name: site?.name ?? '', roundTrip: site === siteOf(setup, leader) ? undefined : roundTripBetween(setup, leader, node) };
  };
  const [site = distant(leader)] = majority.map(distant).sort((a, b) => (b.roundTrip ?? -1) - (a.roundTrip ?? -1));
  const asked = distant(request.node);
  return { type: 'site-commit', request, time, site, forwardedFrom: asked.roundTrip === undefined ? undefined : asked };
}

export function downSitesIn({ nodes }: Frame, setup: SiteSetup): readonly string[] | undefined {
  const absent = nodes.filter((node) => !isRunning(node));
  const ids = absent.map(({ id }) => id);
  return absent.every(({ health }) => health === 'down') ? wholeSites(sitesAmong(setup, nodes.length), ids) : undefined;
}

export function divided({ nodes }: Frame, setup: SiteSetup, sides: readonly (readonly NodeId[])[], voters: readonly Half[]): Claim {
  const sites = sitesAmong(setup, nodes.length);
  const names = sides.map((side) => wholeSites(sites, side));
  return { type: 'divided', sides, voters, sideSites: names.every((own) => own !== undefined) ? names : undefined };
}
