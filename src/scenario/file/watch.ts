/** Decides where a condition looks in a cluster with regions: where its subject is, unless a `region` step has chosen one. */
import { type ClusterSetup, type Frame, regionFrame, regionOfKey } from '#sim';
import { withKeyHolders } from '../condition/regions.ts';
import { type Claim, isMet, type Observation } from './expect.ts';
import type { NodeRef } from './line.ts';

/** A condition that is being checked, in the newest frame at the time of each call. */
export interface Watch {
  readonly observe: () => Observation;
  readonly holds: () => boolean;
}

interface WatchedRun {
  readonly cluster: ClusterSetup;
  /** The region that a `region` step has chosen. */
  readonly chosen: number | undefined;
  readonly newest: () => Frame;
  /** Returns true if the next event starts a node or a replica. */
  readonly isStarting: () => boolean;
  /** Replaces the frame's calls with the requests that conditions count. */
  readonly withRequests: (frame: Frame) => Frame;
  readonly find: (ref: NodeRef, frame: Frame) => number;
}

/** `value` follows its key into a new region. Only a wait for `nothing` stays where it began, so that it can see the key leave. */
export function watch(claim: Claim | undefined, isWait: boolean, run: WatchedRun): Watch {
  const { cluster, chosen, newest, isStarting, withRequests, find } = run;
  const { key, keyword, isAbsent } = claim?.subject ?? {};
  const regionNow = (): number => chosen ?? (key === undefined ? 1 : regionOfKey(newest().keys ?? [], key));
  const fixed = isWait && isAbsent ? regionNow() : chosen;
  const followsKey = key !== undefined && fixed === undefined && cluster.regions.length > 0;
  const observe = (): Observation => {
    const region = fixed ?? regionNow();
    const own = regionFrame(newest(), region);
    const held = followsKey ? withKeyHolders(own, key) : own;
    const frame = keyword === 'answered' || keyword === 'expression' ? withRequests(own) : held;
    return { frame, who: (ref) => find(ref, held), region, isRegionChosen: chosen !== undefined };
  };
  let verdict: boolean | undefined;
  const holds = (): boolean => {
    // A node starts the new replica in the frame after it has applied a split. In between, neither of its replicas has the key.
    if (verdict === undefined || !followsKey || !isStarting()) verdict = claim === undefined || isMet(claim, observe(), cluster);
    return verdict;
  };
  return { observe, holds };
}
