/** The Regions view of the stage: the key range, and under it every node as a column that holds its replicas. */
import { useCallback, useMemo } from 'react';
import type { Frame } from '#sim';
import { useBox } from '#ui/controls/use-box.ts';
import { chooseView } from '#ui/current-view.ts';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import { columnLayout, newRegions, type Overview, overviewOf, rangeLayout } from '../view/index.ts';
import { Activity } from './activity.tsx';
import { HeatGrid, useHeat } from './heat-map.tsx';
import { KeyRange } from './key-range.tsx';
import { Legend } from './legend.tsx';
import { NodeColumns } from './node-columns.tsx';
import styles from './regions-view.module.css';
import { useCalmFrame } from './use-calm-frame.ts';
import { useWrites } from './use-traffic.ts';

/** Pixels of a column that its replicas cannot use. */
const HEIGHTS = { header: 28, zone: 18, syncs: 24, wrappedHeader: 16 } as const;
/** Below this width in pixels, the state of a node takes a second line of its header. */
const NARROW_COLUMN = 140;
/** Microseconds of an fsync from which writes queue up behind it, so that the columns show their fsyncs. */
const SLOW_DISK = 5_000;

export function RegionsView() {
  const session = useSession();
  const { overview: words } = useWords(REGIONS_WORDS);
  const { zones, regionKeys } = useSetup();
  const frame = useCalmFrame();
  const shown = useSessionState((state) => state.region);
  const overview = useMemo(() => overviewOf(frame, zones), [frame, zones]);
  const fresh = newRegions(useWrites(frame), frame);
  const [box, { width, height }] = useBox<HTMLElement>();
  const open = useCallback(
    (region: number) => {
      session.chooseRegion(region);
      chooseView(session, { name: 'cluster' });
    },
    [session],
  );
  const { regions, columns } = overview;
  const [rangeBox, range] = useBox();
  const segments = rangeLayout(range.width, regions.length);
  const hasSyncs = frame.nodes.some(({ faults }) => faults.flushLatency >= SLOW_DISK);
  const isNarrow = width / columns.length < NARROW_COLUMN;
  const reserved =
    HEIGHTS.header + (isNarrow ? HEIGHTS.wrappedHeader : 0) + (zones.length > 0 ? HEIGHTS.zone : 0) + (hasSyncs ? HEIGHTS.syncs : 0);
  const mostReplicas = Math.max(0, ...columns.map(({ replicas }) => replicas.length));
  const layout = columnLayout({ width, height: height - reserved }, columns.length, regions.length, mostReplicas);
  return (
    <section className={styles.view} aria-label={words.title}>
      <div ref={rangeBox}>
        <KeyRange regions={regions} layout={segments} shown={shown} fresh={fresh} onOpen={open} />
      </div>
      <div className={styles.middle}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard. */}
        <section ref={box} className={styles.nodes} aria-label={words.nodes} tabIndex={0} data-narrow={isNarrow}>
          {width > 0 && (
            <NodeColumns columns={columns} layout={layout} shown={shown} syncsAt={hasSyncs ? frame : undefined} onOpen={open} />
          )}
        </section>
        {regionKeys > 0 && <Load frame={frame} overview={overview} />}
      </div>
      <Activity frame={frame} isAsleep={regions.every(({ isAsleep }) => isAsleep)} />
      <Legend overview={overview} hasSymbols={!segments.isRoomy} hasProgress={layout.detail === 'state'} hasSyncs={hasSyncs} />
    </section>
  );
}

/** The heat map of writes, for clusters whose regions split as they are written to. */
function Load({ frame, overview }: { readonly frame: Frame; readonly overview: Overview }) {
  const { overview: words, regions: names } = useWords(REGIONS_WORDS);
  const heat = useHeat(frame);
  return (
    <figure className={styles.load}>
      <figcaption>{words.heat}</figcaption>
      <HeatGrid heat={heat} labels={overview.regions.map(({ region }) => names.short(region))} />
    </figure>
  );
}
