/** Words how far followers are or were behind, and names the cause if the frames prove one. */
import type { NodeId } from '#raft';
import { type Flight, type FrameNumber, linkBetween, nodeOf, paceOf } from '#sim';
import type { NodeAccount } from '../../summary/account.ts';
import { type Lag, roundTripOf } from '../../summary/lags.ts';
import { commitAt, conditionsOf, lossesBetween } from '../../summary/summary.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import type { NarratedRun } from '../run.ts';
import { hasOutcomes } from './outcome.ts';

export interface Hindrance {
  readonly type: 'slow-link' | 'lossy-link' | 'slow-disk';
  /** It is told in the past tense. */
  readonly isOver: boolean;
}

/** The nodes must lack entries at the step. */
export function behindClause(run: NarratedRun, step: FrameNumber, nodes: readonly NodeAccount[], { changes }: Catalogue): string {
  const counts = nodes.map(({ lacks }) => lacks);
  const cause = shared(nodes.map(({ lag }) => lag && hindranceOf(run, lag, step)));
  return changes.behind(idsOf(nodes), Math.max(...counts), new Set(counts).size === 1, cause);
}

/** The nodes must have a past lag. */
export function pastLagClause(run: NarratedRun, nodes: readonly NodeAccount[], { changes }: Catalogue): string {
  const cause = shared(nodes.map(({ pastLag }) => pastLag && hindranceOf(run, pastLag.lag, pastLag.frame)));
  const most = Math.max(...nodes.map(({ pastLag }) => pastLag?.count ?? 0));
  return changes.fellBehind(idsOf(nodes), most, cause && { ...cause, isOver: true });
}

/** Names the followers that have been behind for an election timeout. It has no count, which would change too fast to be read. */
export function lastingLagText(run: NarratedRun, step: FrameNumber, text: Catalogue): string | undefined {
  const { nodes, time, violations } = run.frame(step);
  if (!hasOutcomes(run.setup()) || run.hidesOutcomes === true || violations.length > 0) return undefined;
  const { lags } = conditionsOf(run, step);
  const lasting = nodes.flatMap(({ id }) => lags.at(id, step) ?? []).filter(({ since }) => time - since >= paceOf(run.setup()).election);
  if (lasting.length === 0) return undefined;
  const ids = lasting.map(({ node }) => node);
  return text.summary.headline.sentence([text.changes.staysBehind(ids, shared(lasting.map((lag) => hindranceOf(run, lag, step))))]);
}

export function idsOf(nodes: readonly NodeAccount[]): readonly NodeId[] {
  return nodes.map(({ id }) => id);
}

function shared([first, ...others]: readonly (Hindrance | undefined)[]): Hindrance | undefined {
  return others.every((other) => other?.type === first?.type && other?.isOver === first?.isOver) ? first : undefined;
}

/** A fault that is in force proves nothing. It must have delayed or lost the entries or their acknowledgements, and be the only one. */
function hindranceOf(run: NarratedRun, { node, leader, index, frame }: Lag, to: FrameNumber): Hindrance | undefined {
  const setup = run.setup();
  const isOfLag = ({ message }: Flight): boolean =>
    message.type === 'MsgAppResp'
      ? message.from === node && message.to === leader
      : (message.type === 'MsgApp' || message.type === 'MsgSnap') && message.from === leader && message.to === node;
  const isLate = ({ status, due, sentAt }: Flight): boolean => status === 'flying' && due - sentAt > 2 * (setup.latency + setup.jitter);
  const hasSlowDisk = (step: FrameNumber): boolean => (nodeOf(run.frame(step).nodes, node)?.faults.flushLatency ?? 0) > roundTripOf(setup);
  const { flights, nodes } = run.frame(frame);
  const losses = lossesBetween(run, commitAt(run, index - 1, to)?.frame ?? 0, to).filter(({ flight }) => isOfLag(flight));
  const isDelayed = flights.some((flight) => isOfLag(flight) && isLate(flight));
  const waitsForDisk = hasSlowDisk(frame) && nodeOf(nodes, node)?.flushDue !== 0;
  if ([losses.length > 0, isDelayed, waitsForDisk].filter(Boolean).length !== 1) return undefined;
  if (waitsForDisk) return { type: 'slow-disk', isOver: !hasSlowDisk(to) };
  const { links } = run.frame(to);
  const ways = [linkBetween(links, leader, node) ?? setup, linkBetween(links, node, leader) ?? setup];
  if (isDelayed)
    return { type: 'slow-link', isOver: ways.every(({ latency, jitter }) => latency + jitter <= setup.latency + setup.jitter) };
  const isByChance = losses.every(({ flight }) => flight.lostBy === 'chance');
  return isByChance ? { type: 'lossy-link', isOver: ways.every(({ loss }) => loss === 0) } : undefined;
}
