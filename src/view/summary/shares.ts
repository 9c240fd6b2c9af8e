/** Adds up the parts of a latency or of outages by their kind. */

import type { NodeId } from '#raft';
import type { VirtualTime } from '#sim';
import type { Phase } from './outages.ts';
import type { PathKind } from './request-path.ts';

export interface Share {
  readonly kind: PathKind | Phase;
  readonly length: VirtualTime;
  /** For the network, the two ends of each link. Otherwise single nodes. The phases of an outage have no places. */
  readonly places: readonly (readonly NodeId[])[];
}

interface TimePart extends Pick<Share, 'kind' | 'length'> {
  readonly node?: NodeId;
  readonly to?: NodeId | undefined;
}

export function totalOf(parts: readonly { readonly length: VirtualTime }[]): VirtualTime {
  return parts.reduce((sum, { length }) => sum + length, 0);
}

/** Returns one share for each kind, in the order in which the kinds first occur. */
export function sharesOf(parts: readonly TimePart[]): readonly Share[] {
  return Array.from(
    Map.groupBy(parts, ({ kind }) => kind),
    ([kind, own]) => ({
      kind,
      length: totalOf(own),
      places: [...new Map(own.flatMap(placeOf).map((place) => [`${place}`, place])).values()],
    }),
  );
}

/** The longest shares explain at least this fraction of a time. */
const EXPLAINED = 0.8;
const MOST_SHARES = 2;

/** Returns the one or two shares that explain most of a path, the longest first. They leave out places with under a tenth of their kind. */
export function longestShares(path: readonly TimePart[]): readonly Share[] {
  const ofKind = Map.groupBy(path, ({ kind }) => kind);
  const ofPlace = Map.groupBy(path, (part) => `${part.kind} ${placeOf(part)}`);
  const named = [...ofPlace.values()].filter((own) => 10 * totalOf(own) >= totalOf(ofKind.get((own[0] as TimePart).kind) ?? []));
  const shares = sharesOf(named.flat()).toSorted((a, b) => b.length - a.length);
  return shares.slice(0, (shares[0]?.length ?? 0) >= EXPLAINED * totalOf(path) ? 1 : MOST_SHARES);
}

function placeOf({ kind, node, to }: TimePart): readonly (readonly NodeId[])[] {
  if (node === undefined) return [];
  return [kind === 'network' && to !== undefined ? [Math.min(node, to), Math.max(node, to)] : [to ?? node]];
}
