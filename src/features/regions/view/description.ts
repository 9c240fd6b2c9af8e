/** The regions and their replicas in words, for their buttons, the Text view and the live region. */
import type { REGIONS_WORDS } from '../text/index.ts';
import type { Overview, RegionSummary, Replica } from './overview.ts';

type RegionsWords = (typeof REGIONS_WORDS)['en' | 'zh'];

export function describeRegion(summary: RegionSummary, { overview, regions, placement }: RegionsWords): string {
  const { region, from, to, leader, available, voters, operator } = summary;
  const goal = operator === undefined ? [] : [placement.goal(operator)];
  return [regions.region(region), regions.keys(from, to), regions.leader(leader), overview.available(available, voters), ...goal].join(
    ', ',
  );
}

export function describeReplica(replica: Replica, { overview: words }: RegionsWords): string {
  const { region, node, state, change, isAsleep, term, applied } = replica;
  const mark = change ?? (isAsleep ? 'asleep' : undefined);
  const exists = state !== 'missing' && state !== 'tombstone';
  return [words.replica(region, node, words.states[state]), exists && words.progress(term, applied), mark && words.marks[mark]]
    .filter(Boolean)
    .join(', ');
}

export function overviewLines({ regions, columns }: Overview, text: RegionsWords): readonly string[] {
  const replicas = columns.flatMap((column) => column.replicas);
  return regions.flatMap((summary) => [
    describeRegion(summary, text),
    ...(summary.splitKey === undefined ? [] : [text.overview.splitting(summary.splitKey)]),
    ...replicas.filter(({ region }) => region === summary.region).map((replica) => describeReplica(replica, text)),
  ]);
}
