/** Finds how followers have kept up, and how their logs were repaired. */
import type { NodeId } from '#raft';
import { type FrameNumber, paceOf } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import { type NodeAccount, overwritesBetween } from '../../summary/account.ts';
import type { Overwrite } from '../../summary/conditions.ts';
import type { AtNode, CatchUp } from '../../summary/facts.ts';
import { conditionsOf, hasOutcomes } from '../../summary/summary.ts';
import type { Candidate, Claim, ClaimOf } from '../claims/claim.ts';
import type { LagPart } from '../claims/followers.ts';
import { type Instance, nodesOf, type Part } from '../claims/instances.ts';
import { hindranceOf } from './causes/hindrance.ts';
import type { Range } from './range.ts';

/** The most telling first. */
const CATCH_UPS: readonly CatchUp[] = ['behind', 'snapshot', 'entries'];

export function followerPart(node: NodeId): Part {
  return { node, instance: `follower ${node}` };
}

export function catchUp(way: CatchUp, nodes: readonly NodeId[]): ClaimOf<'catch-up'> {
  return { type: 'catch-up', way, parts: nodes.map(followerPart), about: { nodes } };
}

/** Returns a claim for each way in which nodes that came back have caught up. After a violation, no entry can be relied on as committed. */
export function returnsOf({ summary: { returns, violations } }: Range, except?: NodeId): readonly Claim[] {
  return CATCH_UPS.flatMap((way) => {
    const nodes = nodesOf(returns.filter((each) => each.catchUp === way && each.node !== except));
    return nodes.length === 0 || violations.length > 0 ? [] : catchUp(way, nodes);
  });
}

export function presentLag(run: NarratedRun, step: FrameNumber, { id, lacks, lag }: NodeAccount): LagPart {
  return { ...followerPart(id), count: lacks, cause: lag && hindranceOf(run, lag, step) };
}

export function pastLag(run: NarratedRun, { id, pastLag: past }: NodeAccount): LagPart {
  const cause = past && hindranceOf(run, past.lag, past.frame);
  return { ...followerPart(id), count: past?.count ?? 0, cause: cause && { ...cause, isOver: true } };
}

/** Names the followers that have been behind for an election timeout. */
export function lastingLag(run: NarratedRun, step: FrameNumber): Candidate {
  const { nodes, time, violations } = run.frame(step);
  if (!hasOutcomes(run.setup()) || run.hidesOutcomes === true || violations.length > 0) return undefined;
  const { lags } = conditionsOf(run, step);
  const lasting = nodes.flatMap(({ id }) => lags.at(id, step) ?? []).filter(({ since }) => time - since >= paceOf(run.setup()).election);
  const parts = lasting.map((lag) => ({ ...followerPart(lag.node), count: 0, cause: hindranceOf(run, lag, step) }));
  return parts.length === 0 ? undefined : { type: 'stays-behind', parts };
}

export function overwrote(overwrites: readonly Overwrite[]): Claim {
  return { type: 'overwrote', parts: overwrites.map((each) => ({ ...each, instance: `overwrite ${each.frame}` })) };
}

export function coverOfOverwrites({ run, from, to }: Range): readonly Instance[] {
  return overwritesBetween(run, from, to).map(({ frame }): Instance => `overwrite ${frame}`);
}

/** True if rejections are worth counting. In an ordinary timed run, they are routine. */
export function isStaged({ run, frame }: Range): boolean {
  return frame.manual !== undefined || run.setup().given !== undefined;
}

/** Returns the rejections and the overwrites that `repairs` tells. */
export function repairsIn(range: Range): readonly AtNode[] {
  return [...range.summary.rejections, ...conflictsIn(range)].sort((a, b) => a.frame - b.frame);
}

/** Counts the requests that followers have rejected, and names those that have overwritten conflicting entries. */
export function repairs(range: Range): Claim {
  const { rejections } = range.summary;
  return {
    type: 'repairs',
    rejecters: nodesOf(rejections),
    rejections: rejections.length,
    overwriters: nodesOf(conflictsIn(range)),
    about: { nodes: nodesOf(repairsIn(range)) },
    covers: coverOfOverwrites(range),
  };
}

function conflictsIn({ run, from, to }: Range): readonly AtNode[] {
  return overwritesBetween(run, from, to).filter(({ isConflict }) => isConflict);
}
