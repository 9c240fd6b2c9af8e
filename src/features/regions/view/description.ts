/** The regions, replicas, packets and fsyncs in words, for their buttons, the Text view and the live region. */
import type { Frame } from '#sim';
import type { Catalogue } from '#view/text';
import type { REGIONS_WORDS } from '../text/index.ts';
import { type Disk, diskOf, interruptedRegions, type Sync } from './disk.ts';
import type { Overview, RegionSummary, Replica } from './overview.ts';
import type { Packet } from './packets.ts';
import type { Traffic } from './traffic.ts';

type RegionsWords = (typeof REGIONS_WORDS)['en' | 'zh'];
type PacketWords = RegionsWords & Pick<Catalogue, 'messageName'>;

/** The most packets that are listed, and the most fsyncs of a node. */
const LISTED_PACKETS = 12;
const LISTED_SYNCS = 3;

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

export function packetTitle({ type, status }: Packet, { overview, messageName }: PacketWords): string {
  const name = type === 'mixed' || type === 'liveness' ? overview.packetTypes[type] : messageName(type);
  return status === 'flying' ? name : overview.packetStatus[status](name);
}

export function packetLines(packets: readonly Packet[], text: PacketWords): readonly string[] {
  const lines = packets.slice(0, LISTED_PACKETS).map((packet) => {
    const contents = [packetTitle(packet, text), ...packet.regions.map(text.regions.short)];
    return text.overview.packet(packet.from, packet.to, contents.join(', '));
  });
  const rest = packets.length - lines.length;
  return rest > 0 ? [...lines, text.overview.morePackets(rest)] : lines;
}

/** Returns a disk's latest fsyncs, the newest last. */
export function describeSyncs(
  { done, waiting }: Disk,
  { regions: names }: RegionsWords,
): readonly { readonly sync: Sync; readonly label: string }[] {
  return [...done, ...waiting].slice(-LISTED_SYNCS).map((sync) => {
    const describe = sync === waiting[0] ? names.running : waiting.includes(sync) ? names.next : names.done;
    return { sync, label: describe(sync.regions.map(names.short).join(', ')) };
  });
}

/** Returns a line for each node, in the order of ids. It is empty for a node without recent fsyncs. */
export function syncLines(traffic: Traffic, previous: Frame, frame: Frame, text: RegionsWords): readonly string[] {
  const { overview: words, regions: names } = text;
  return frame.nodes.map(({ id }) => {
    const interrupted = interruptedRegions(traffic, previous, frame, id);
    if (interrupted.length > 0) return words.syncsOf(id, [words.interrupted(interrupted.map(names.short).join(', '))]);
    const labels = describeSyncs(diskOf(traffic, frame, id), text).map(({ label }) => label);
    return labels.length === 0 ? '' : words.syncsOf(id, labels);
  });
}
