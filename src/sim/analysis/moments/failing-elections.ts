/** Finds the stops that only repeat a failed election, as when a partition has cut off a minority for a long time. */

import type { NodeId } from '#raft';
import type { FrameNumber } from '../../command.ts';
import type { EventKind } from './event-kind.ts';
import type { KeyEvents } from './key-events.ts';

type Events = Pick<KeyEvents, 'at' | 'stopAfter' | 'stopBefore'>;
type Kinds = ReadonlySet<EventKind | undefined>;

/** Elections keep failing once a node has campaigned this often. A single split vote is not enough. */
const FAILING_FROM = 3;

const CAMPAIGNS: Kinds = new Set(['candidate', 'pre-candidate'] as const);
const OF_ELECTIONS: Kinds = new Set([...CAMPAIGNS, 'vote', 'refusal', 'count-vote', 'split-vote', 'persist', 'other'] as const);
/** After one of these events, an election can have another result. */
const ENDS_SERIES: Kinds = new Set([
  ...(['win', 'partition', 'heal', 'network', 'fault', 'configuration', 'transfer'] as const),
  ...(['crash', 'stop', 'restart', 'pause', 'resume'] as const),
]);

/**
 * Returns the repeated stops in the series of elections that leads to `frame`. The first election of each node is no repetition, and
 * neither is one that ends the series with a win. Other key events, such as those of a write, keep the round of heartbeats that follows.
 */
export function repeatedElectionStops(events: Events, frame: FrameNumber): ReadonlySet<FrameNumber> {
  const { stops, winner } = seriesAround(events, frame);
  const winningCampaign = stops.findLast((stop) => CAMPAIGNS.has(events.at(stop)?.kind) && events.at(stop)?.node === winner);
  const end = Math.min(frame, winningCampaign ?? frame);
  const campaigns = new Map<string, number>();
  const repeated = new Set<FrameNumber>();
  let mostCampaigns = 0;
  let needsRound = false;
  for (const stop of stops.filter((each) => each < end)) {
    const event = events.at(stop);
    if (CAMPAIGNS.has(event?.kind)) {
      // With PreVote, one election has a campaign of each kind.
      const key = `${event?.kind} ${event?.node}`;
      const count = (campaigns.get(key) ?? 0) + 1;
      campaigns.set(key, count);
      mostCampaigns = Math.max(mostCampaigns, count);
    }
    const isRound = event === undefined;
    if (!isRound && !OF_ELECTIONS.has(event.kind)) needsRound = true;
    else if (isRound && needsRound) needsRound = false;
    else if (mostCampaigns > 1) repeated.add(stop);
  }
  return mostCampaigns >= FAILING_FROM ? repeated : new Set();
}

/** Returns the stops between the two events that end a series, and the winner if the later one is a win. */
function seriesAround(events: Events, frame: FrameNumber): { readonly stops: readonly FrameNumber[]; readonly winner: NodeId | undefined } {
  const endsSeries = (stop: FrameNumber): boolean => ENDS_SERIES.has(events.at(stop)?.kind);
  let start = events.stopBefore(frame);
  while (start > 0 && !endsSeries(start)) start = events.stopBefore(start);
  const stops: FrameNumber[] = [];
  let next = events.stopAfter(start);
  while (next !== undefined && !endsSeries(next)) {
    stops.push(next);
    next = events.stopAfter(next);
  }
  const last = next === undefined ? undefined : events.at(next);
  return { stops, winner: last?.kind === 'win' ? last.node : undefined };
}
