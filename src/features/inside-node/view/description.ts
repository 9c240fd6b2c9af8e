/** The picture in words, for the Text view and the live region. */

import type { InsideText } from '../text/index.ts';
import type { Contents } from './contents.ts';
import { type NamedPart, PART_NAMES } from './program.ts';
import type { InsideScene } from './scene.ts';
import { describeTally } from './tally.ts';

/** Returns one line for each part. `brief` has only the unfinished Ready. */
export function describeInside(
  scene: InsideScene,
  contents: Contents,
  text: InsideText,
): { readonly lines: readonly string[]; readonly brief: string } {
  const words = text.inside;
  const { holds, etcd, stations } = words;
  const { internals } = scene;
  const { server } = internals;
  const line = (name: string, parts: readonly string[]) => (parts.length === 0 ? [] : [holds.line(name, parts)]);
  const part = (station: NamedPart, title: string = stations[station]) => {
    const name = PART_NAMES[contents.program][station];
    return name === '' ? title : `${title} (${name})`;
  };
  const rows = contents.rows
    .filter(({ status }) => status !== 'none')
    .map(({ name, chips, status }) =>
      holds.row(
        name,
        chips.map(({ label }) => label),
        words.ready.status[status],
      ),
    );
  const counters = contents.counters
    .filter(({ limit }) => limit > 0)
    .map(({ name, ticks, limit }) => `${name} ${words.core.count(ticks, limit)}`);
  const ofServer = server ? [etcd.revision(server.revision), etcd.watches(server.watches.length), etcd.leases(server.leases.length)] : [];
  const log = (row: 'unstable' | 'memory' | 'disk', from: number, to: number, more: readonly string[] = []) =>
    line(`${stations[row]} (${words.second[row]})`, [
      ...scene.snapshots.filter((each) => each.row === row).map(({ index }) => words.compacted(index)),
      holds.entries(from, to),
      ...more,
    ]);
  const ready = line(part('loop', contents.loopTitle), rows);
  const pairs = [...internals.pairs].map(([key, value]) => `${key} = ${value}`);
  const lines = [
    ...line(part('api'), contents.request === '' ? [] : [contents.request]),
    ...line(part('store'), [internals.loaded === undefined ? holds.pairs(pairs) : words.compacted(internals.loaded), ...ofServer]),
    ...line(
      part('core'),
      scene.isUp
        ? [...contents.inputs, ...contents.stepLines, words.ready.hardState(internals), ...counters, describeTally(scene.tally, text)]
        : [],
    ),
    ...line(contents.channels.includes('errorC') ? holds.closed : holds.channels, contents.channels),
    ...Object.entries(contents.waiting).flatMap(([channel, labels]) => line(holds.waitsAt(channel), labels)),
    ...ready,
    ...line(
      part('transport'),
      scene.travelling.map(({ flight: { message }, connection }) => `${message.type} ${message.from} → ${message.to} (${connection})`),
    ),
    ...line(
      holds.cuts,
      scene.cuts.map(({ from, to }) => `${from} → ${to}`),
    ),
    ...line(
      holds.noStream,
      scene.missingStreams.map(({ from, to }) => `${from} → ${to}`),
    ),
    ...log('unstable', internals.stable + 1, internals.last),
    ...log('memory', internals.held + 1, internals.written),
    ...log(
      'disk',
      internals.held + 1,
      internals.durable,
      internals.written > internals.durable ? [holds.notOnDisk(internals.durable + 1, internals.written)] : [],
    ),
  ];
  return { lines, brief: contents.isPast ? '' : ready.join('') };
}
