/**
 * A heat map of writes by key range and time, modelled on TiDB's Key Visualizer. Its columns cover more time as the run grows, and each is
 * divided by the regions that existed then.
 */
import { type Frame, type FrameNumber, type Keys, lastAtMost, regionOfKey, stillTrue, type VirtualTime } from '#sim';

interface Write {
  readonly frame: FrameNumber;
  readonly time: VirtualTime;
  readonly key: string;
}

/** The regions' key ranges from this frame on. */
interface Borders {
  readonly frame: FrameNumber;
  readonly time: VirtualTime;
  readonly keys: readonly Keys[];
}

/** The writes and the key ranges of a run. All results for the same run share these lists, which only ever grow. */
export interface Writes {
  /** The last frame that is included. */
  readonly last: Frame;
  readonly writes: readonly Write[];
  readonly borders: readonly Borders[];
}

/** Extends `known` with the successful writes up to frame `head`. If the run has since been rewound and changed, it starts again. */
export function extendWrites(known: Writes | undefined, frameAt: (number: FrameNumber) => Frame, head: FrameNumber): Writes {
  const end = frameAt(head);
  const before = stillTrue(known, frameAt, end);
  if (before?.last === end) return before;
  const writes = (before?.writes ?? []) as Write[];
  const borders = (before?.borders ?? []) as Borders[];
  for (let frame = before === undefined ? 0 : before.last.number + 1; frame <= end.number; frame += 1) {
    const { regions = [], keys = [], time } = frameAt(frame);
    if (borders.at(-1)?.keys.length !== keys.length) borders.push({ frame, time, keys });
    const own = regions.find(({ number }) => number === frame);
    if (own === undefined || frame === 0) continue;
    const { calls } = frameAt(frame - 1).regions?.[regions.indexOf(own)] ?? { calls: [] };
    if (own.calls === calls) continue;
    for (const { call, status, op, result } of own.calls) {
      const isNew = status === 'answered' && calls.find((each) => each.call === call)?.status !== 'answered';
      if (isNew && op.type !== 'get' && result?.ok) writes.push({ frame, time, key: op.key });
    }
  }
  return { last: end, writes, borders };
}

interface HeatCell {
  readonly column: number;
  readonly region: number;
  /** The first row that the region covered at that time. `bottom` is the row after its last one. */
  readonly top: number;
  readonly bottom: number;
  readonly writes: number;
  /** The writes per row, from 0 to 1 relative to the hottest cell. A region's writes are spread evenly over its rows. */
  readonly heat: number;
}

export interface Heat {
  /** The first key of each row, in ascending order. The first row has no lower bound, and its key is empty. */
  readonly rows: readonly string[];
  readonly columns: number;
  /** The time that one column covers, in microseconds. */
  readonly width: VirtualTime;
  readonly cells: readonly HeatCell[];
}

/** The maximum number of columns. */
const MAX_COLUMNS = 40;
/** The shortest time that a column covers, in microseconds. */
const MIN_COLUMN_WIDTH = 125_000;

export function heatOf({ writes, borders }: Writes, { number, time }: Pick<Frame, 'number' | 'time'>): Heat {
  let width = MIN_COLUMN_WIDTH;
  while (time >= width * MAX_COLUMNS) width *= 2;
  const columns = Math.floor(time / width) + 1;
  const known = borders.slice(0, lastAtMost(borders.length, (at) => (borders[at] as Borders).frame, number) + 1);
  const rows = (known.at(-1)?.keys ?? []).map(({ from }, at) => (at === 0 ? '' : from));
  const rowOf = (from: string | undefined) => (from === undefined ? rows.length : Math.max(0, rows.indexOf(from)));
  const counted = new Map<string, number>();
  const keysIn = (column: number) =>
    known[lastAtMost(known.length, (at) => (known[at] as Borders).time, (column + 1) * width - 1)]?.keys ?? [];
  for (const write of writes.slice(0, lastAtMost(writes.length, (at) => (writes[at] as Write).frame, number) + 1)) {
    const column = Math.floor(write.time / width);
    const name = `${column} ${regionOfKey(keysIn(column), write.key)}`;
    counted.set(name, (counted.get(name) ?? 0) + 1);
  }
  const cells = Array.from({ length: columns }, (_, column) => {
    const keys = keysIn(column);
    return keys.flatMap(({ region, from }, at) => {
      const [top, bottom] = [at === 0 ? 0 : rowOf(from), rowOf(keys[at + 1]?.from)];
      const count = counted.get(`${column} ${region}`) ?? 0;
      return count === 0 ? [] : [{ column, region, top, bottom, writes: count, heat: count / (bottom - top) }];
    });
  }).flat();
  const hottest = Math.max(0, ...cells.map(({ heat }) => heat));
  return { rows, columns, width, cells: cells.map((cell) => ({ ...cell, heat: cell.heat / hottest })) };
}

/** Microseconds after a split during which its region counts as new. */
const NEW_FOR = 2_000_000;

/** Returns the regions that were split off shortly before a frame. */
export function newRegions({ borders }: Writes, { number, time }: Pick<Frame, 'number' | 'time'>): readonly number[] {
  return borders.flatMap(({ frame, time: splitTime, keys }, i) => {
    const before = borders[i - 1]?.keys ?? [];
    if (before.length === 0 || frame > number || time - splitTime > NEW_FOR) return [];
    return keys.map(({ region }) => region).filter((region) => !before.some((each) => each.region === region));
  });
}
