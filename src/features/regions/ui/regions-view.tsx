/** The Regions view of the stage: a row for each region and a column for each node, with the client above and the packets below. */

import { type CSSProperties, type RefObject, useLayoutEffect, useMemo } from 'react';
import { showsPlayback } from '#session';
import type { Frame } from '#sim';
import { useBox } from '#ui/controls/use-box.ts';
import { useWords } from '#ui/feature-text.ts';
import { describeStep, useScenes } from '#ui/kit/run.ts';
import { useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { marksOf, pointsAt, type Step } from '#view/step';
import { REGIONS_WORDS } from '../text/index.ts';
import { type GridLayout, gridLayout, newRegions, overviewOf, stepDetail } from '../view/index.ts';
import { Activity } from './activity.tsx';
import { Client, ClientArrow, type Request } from './client.tsx';
import { FollowButton } from './follow-button.tsx';
import { HeatGrid, useHeat } from './heat-map.tsx';
import { NodeBoxes, NodeHeaders, Syncs } from './node-columns.tsx';
import { PacketLane, usePackets } from './packet-lane.tsx';
import { RegionRow } from './region-row.tsx';
import styles from './regions-view.module.css';
import { useCalmFrame } from './use-calm-frame.ts';
import { useDescription } from './use-description.ts';
import { useWrites } from './use-traffic.ts';

/** Microseconds of an fsync from which writes queue up behind it, so that the columns show their fsyncs. */
const SLOW_DISK = 5_000;

export function RegionsView() {
  const session = useSession();
  const { overview: words } = useWords(REGIONS_WORDS);
  const { zones, regionKeys } = useSetup();
  const frame = useCalmFrame();
  const shown = useSessionState((state) => state.region);
  const isPlaying = useSessionState(showsPlayback);
  useScenes();
  const step = describeStep(session, frame.number);
  const { regions, columns } = useMemo(() => overviewOf(frame, zones), [frame, zones]);
  const newest = newRegions(useWrites(frame), frame).at(-1);
  const [box, size] = useBox<HTMLElement>();
  const hasSyncs = frame.nodes.some(({ faults }) => faults.flushLatency >= SLOW_DISK);
  const layout = gridLayout(size, columns.length, regions.length, { hasZones: zones.length > 0, hasSyncs, hasHeat: regionKeys > 0 });
  const rowOf = (wanted: number | undefined): number => regions.findIndex(({ region }) => region === wanted);
  useRevealRow(box, rowOf(shown), layout);
  const request = currentRequest(step, frame);
  const asked = columns.findIndex(({ node }) => node === request?.node);
  const packets = usePackets(frame, isPlaying ? undefined : step.scene);
  useDescription({ frame, overview: { regions, columns }, request, packets, hasSyncs });
  const detail = isPlaying ? undefined : stepDetail(step);
  return (
    <section
      className={styles.view}
      aria-label={words.title}
      style={variablesOf(layout)}
      data-tall={layout.isTall}
      data-narrow={layout.isNarrow}
    >
      <Client frame={frame} request={request} x={layout.label + asked * layout.column} width={size.width} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard. */}
      <section ref={box} className={styles.scroller} aria-label={words.nodes} tabIndex={0}>
        {size.width > 0 && (
          <div className={styles.grid} style={{ width: layout.width }}>
            <NodeHeaders columns={columns} frame={frame} hasHeat={regionKeys > 0} />
            <div className={styles.body}>
              <NodeBoxes columns={columns} />
              <ol className={styles.rows} aria-label={words.keyRange}>
                {regions.map((summary) => (
                  <RegionRow
                    key={summary.region}
                    summary={summary}
                    replicas={columns.map(({ replicas }) => replicas.find(({ region }) => region === summary.region))}
                    layout={layout}
                    isShown={summary.region === shown}
                    isNew={summary.region === newest}
                    detail={summary.region === shown || detail?.isForAll ? detail?.kind : undefined}
                  />
                ))}
              </ol>
              {regionKeys > 0 && <Load frame={frame} />}
            </div>
            {request !== undefined && (request.arrow !== undefined || pointsAt(step.scene, 'client')) && (
              <ClientArrow request={request} row={rowOf(request.call.region)} column={asked} layout={layout} />
            )}
            <div className={styles.foot}>
              {hasSyncs && <Syncs columns={columns} frame={frame} isNarrow={layout.column < 200} />}
              <PacketLane frame={frame} packets={packets} columns={columns} layout={layout} scene={isPlaying ? undefined : step.scene} />
            </div>
          </div>
        )}
      </section>
      <div className={styles.status}>
        <Activity frame={frame} isAsleep={regions.every(({ isAsleep }) => isAsleep)} />
        <FollowButton />
      </div>
    </section>
  );
}

/** Returns the latest request. Its outcome stays for one heartbeat interval, or while a scene points at the client. */
function currentRequest({ marks, scene, setup }: Step, { time }: Frame): Request | undefined {
  const requests = marksOf(marks, 'request').filter((mark): mark is Request => mark.call !== undefined);
  return requests.findLast(
    ({ state, call }) => state === 'waiting' || time - call.endedAt < setup.tick * setup.heartbeatTick || pointsAt(scene, 'client'),
  );
}

function variablesOf({ label, column, gap, row, cell, header, heat, font }: GridLayout): CSSProperties {
  return Object.fromEntries(
    Object.entries({ label, column, gap, row, cell, header, heat, font }).map(([name, pixels]) => [`--${name}`, `${pixels}px`]),
  );
}

/** Scrolls a row into sight. Unlike `scrollIntoView`, it moves no ancestor. */
function useRevealRow(box: RefObject<HTMLElement | null>, position: number, { row, rowsHeight }: GridLayout): void {
  useLayoutEffect(() => {
    if (box.current === null || rowsHeight <= 0) return;
    const offset = position * row - box.current.scrollTop;
    if (offset < 0 || offset + row > rowsHeight) box.current.scrollTop += offset - (rowsHeight - row) / 2;
  }, [box, position, row, rowsHeight]);
}

/** The heat map of writes, for clusters whose regions split as they are written to. Its rows continue those of the regions. */
function Load({ frame }: { readonly frame: Frame }) {
  return (
    <div className={styles.load}>
      <HeatGrid heat={useHeat(frame)} labels={[]} />
    </div>
  );
}
