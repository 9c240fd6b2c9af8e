/** The log three times over one line of indexes, what a power failure would take, and how far it is committed and applied. */

import { useWords } from '#ui/feature-text.ts';
import { useIsWatched } from '#ui/kit/ring.ts';
import { useStep } from '#ui/kit/run.ts';
import { Shapes } from '#ui/kit/shapes.ts';
import { letterWidth } from '#view/drawing';
import { cellShapes } from '#view/log';
import { INSIDE_WORDS } from '../text/index.ts';
import { type Cell, cellLabel, type InsideScene, middleOf } from '../view/index.ts';
import styles from './inside.module.css';

const ROWS = ['unstable', 'memory', 'disk'] as const;

/** Pixels that the label of the hatched area needs. It stands across the two rows that are in memory. */
const LOST_WIDTH = 98;
/** Pixels for the synced term and vote, beside the arrow of an fsync. */
const HARD_STATE_WIDTH = 225;

export function Logs({ scene }: { readonly scene: InsideScene }) {
  const { inside: words } = useWords(INSIDE_WORDS);
  const { places, lit, cells, indexes, lostFrom, filledTo, snapshots, isUp } = scene;
  const { stations, columns, roomy, bars } = places;
  const { unstable: top, disk } = stations;
  const right = columns.x + columns.count * columns.width;
  const bottom = disk.y + disk.height;
  const unsynced = cells.filter(({ row, onDisk }) => row === 'disk' && !onDisk);
  const free = top.x + top.width - Math.max(lostFrom, filledTo);
  const hasHardState = indexes.length === 0 || (scene.flipped === undefined && free > HARD_STATE_WIDTH);
  const hasSecondName = columns.x - top.x >= 190;
  // A chapter's text uses the names from the source, so its figure keeps those where only one name fits.
  const names = useIsWatched() && !hasSecondName ? { ...words.second, memory: 'Storage' } : words.stations;
  return (
    <g className={styles.logs} data-up={isUp}>
      <rect className={styles.table} x={top.x} y={top.y} width={top.width} height={bottom - top.y} rx="8" />
      <rect className={styles.lost} x={lostFrom} y={top.y} width={Math.max(0, top.x + top.width - lostFrom)} height={disk.y - top.y} />
      {unsynced.length > 0 && (
        <rect className={styles.lost} x={lostFrom} y={disk.y} width={unsynced.length * columns.width} height={disk.height} />
      )}
      {ROWS.map((row) => {
        const { x, y, width, height } = stations[row];
        return (
          <g key={row} className={styles.row} data-lit={lit.includes(row)}>
            <rect x={x} y={y} width={width} height={height} />
            <text x={x + 12} y={y + height / 2} dy="0.35em">
              {names[row]}
            </text>
            {hasSecondName && (
              <text className={styles.second} x={x + (roomy ? 108 : 86)} y={y + height / 2} dy="0.35em">
                {words.second[row]}
              </text>
            )}
          </g>
        );
      })}
      {hasHardState && (
        <text className={styles.lostText} textAnchor="end" x={disk.x + disk.width - 6} y={disk.y + disk.height / 2} dy="0.35em">
          {words.vote(scene.synced.term, scene.synced.vote, scene.synced.commit)}
        </text>
      )}
      {!hasHardState && !isUp && <SavedState scene={scene} />}
      {free > LOST_WIDTH + (places.isStacked ? 0 : 30) && (
        <text className={styles.lostText} textAnchor="end">
          {words.lost.map((line, i) => (
            <tspan key={line} x={top.x + top.width - 6} y={stations.memory.y + (i === 0 ? -4 : 12)}>
              {line}{' '}
            </tspan>
          ))}
        </text>
      )}
      {indexes.map((index, i) => (
        <text key={index} className={styles.index} x={columns.x + (i + 0.5) * columns.width} y={top.y - 5}>
          {index}
        </text>
      ))}
      {snapshots.map((each) => (
        <Snapshot key={each.row} snapshot={each} scene={scene} />
      ))}
      {cells.map((cell) => (
        <Entry key={`${cell.row} ${cell.index}`} cell={cell} scene={scene} />
      ))}
      <OutOfSight scene={scene} />
      <FlippedBit scene={scene} />
      {bars.map((bar, i) => {
        const end = scene.ends[i] ?? 0;
        const y = bar.y + bar.height / 2;
        return (
          <g key={words.bars[i]} className={styles.bar} data-lit={i === 0 ? scene.step?.kind === 'commit' : scene.step?.kind === 'apply'}>
            <text x={bar.x + 12} y={y} dy="0.35em">
              {words.bars[i]}
            </text>
            <path className={styles.track} d={`M${columns.x} ${y}H${right}`} />
            <path
              className={styles.done}
              d={`M0 0h${right - columns.x}`}
              transform={`translate(${columns.x} ${y}) scale(${(end - columns.x) / (right - columns.x)} 1)`}
            />
          </g>
        );
      })}
    </g>
  );
}

/** A crashed node's saved term, vote and commit index. They are drawn in its empty core when the disk's row has no room. */
function SavedState({ scene: { synced, places } }: { readonly scene: InsideScene }) {
  const { inside: words } = useWords(INSIDE_WORDS);
  const { x, y } = middleOf(places.stations.core);
  return (
    <text className={styles.lostText} textAnchor="middle" x={x} y={y + 4}>
      {words.savedOnDisk}{' '}
      <tspan x={x} dy={16}>
        {words.ready.hardState(synced)}
      </tspan>
    </text>
  );
}

/** A log that ends to the left of the picture must not look empty. */
function OutOfSight({ scene: { outOfSight, places } }: { readonly scene: InsideScene }) {
  const { inside: words } = useWords(INSIDE_WORDS);
  const { stations, columns } = places;
  return outOfSight.map(({ row, last }) => (
    <text key={row} className={styles.lostText} x={columns.x + 4} y={stations[row].y + stations[row].height / 2} dy="0.35em">
      {words.endsAt(last)}
    </text>
  ));
}

/** The width of one bit, in pixels. A small stage has only the room for one more entry. */
const BIT = { roomy: 9, small: 6 };

/** The damaged byte at the end of the disk's row, highest bit first, with the flipped bit marked. */
function FlippedBit({ scene: { flipped, places } }: { readonly scene: InsideScene }) {
  const { inside: words } = useWords(INSIDE_WORDS);
  if (flipped === undefined) return null;
  const { x, y, width, height } = places.stations.disk;
  const size = places.roomy ? BIT.roomy : BIT.small;
  const name = words.flipped(flipped.bit, flipped.offset);
  return (
    <g className={styles.byte} transform={`translate(${x + width - 8 * size - 8} ${y + height / 2})`} data-flipped-bit={flipped.bit}>
      <title>{name}</title>
      {[7, 6, 5, 4, 3, 2, 1, 0].map((bit, place) => (
        <rect key={bit} x={place * size} y={-7} width={size} height={14} data-flipped={bit === flipped.bit} />
      ))}
      {width >= 600 && (
        <text x={-6} dy="0.36em">
          {name}
        </text>
      )}
    </g>
  );
}

interface SnapshotProps {
  readonly snapshot: InsideScene['snapshots'][number];
  readonly scene: InsideScene;
}

/** In the place of the entries that only it has. */
function Snapshot({ snapshot: { row, to, index, onDisk }, scene: { places } }: SnapshotProps) {
  const { inside: words } = useWords(INSIDE_WORDS);
  const { stations, columns } = places;
  const { y, height } = stations[row];
  const high = Math.min(Math.max(30, columns.width * 0.6), Math.max(16, height - 8));
  const width = to - columns.x - 4;
  const long = words.compacted(index);
  return (
    <g className={styles.snapshot} data-kept={onDisk}>
      <rect x={columns.x + 2} y={y + (height - high) / 2} width={width} height={high} rx="5" />
      <text x={columns.x + 2 + width / 2} y={y + height / 2} dy="0.36em">
        {long.length * letterWidth('label', 12) < width ? long : `…${index}`}
      </text>
    </g>
  );
}

function Entry({ cell, scene }: { readonly cell: Cell; readonly scene: InsideScene }) {
  const text = useWords(INSIDE_WORDS);
  const { history } = useStep();
  const { stations, columns, roomy } = scene.places;
  const row = stations[cell.row];
  const height = Math.min(Math.max(30, columns.width * 0.6), Math.max(16, row.height - 8));
  const width = columns.width - (roomy ? 5 : 4);
  const box = { x: cell.x + (columns.width - width) / 2, y: row.y + (row.height - height) / 2, width, height };
  const uncommitted = cell.onDisk ? 'stored' : 'in-memory';
  // With asynchronous writes, an entry can be committed before it is synced. The disk's row must not show it as safe.
  const isCommitted = cell.committed && (cell.row !== 'disk' || cell.onDisk);
  const label = cellLabel(cell.entry, box, text, history);
  return (
    <g className={styles.cell} data-kept={cell.onDisk} data-committed={cell.committed} data-fresh={cell.fresh}>
      <Shapes shapes={cellShapes({ term: cell.entry.term, label, state: isCommitted ? 'committed' : uncommitted }, box)} />
    </g>
  );
}
