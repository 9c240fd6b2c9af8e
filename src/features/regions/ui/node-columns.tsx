/** The columns of the Regions view: each node's name, state and zone, the box behind its replicas, and its fsyncs. */

import type { Frame } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useSession } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import { describeSyncs, diskOf, interruptedRegions, type NodeColumn } from '../view/index.ts';
import { together } from '../view/together.ts';
import styles from './regions-view.module.css';
import { useTraffic } from './use-traffic.ts';

interface ColumnsProps {
  readonly columns: readonly NodeColumn[];
  readonly frame: Frame;
}

export function NodeHeaders({ columns, frame, hasHeat }: ColumnsProps & { readonly hasHeat: boolean }) {
  const { overview: words, regions: names, screen } = useWords(REGIONS_WORDS);
  const zones = [...together(columns, ({ zone }) => zone)];
  const states = {
    up: '',
    down: screen.role.down,
    stopped: screen.role.stopped,
    paused: screen.frozen,
    isolated: words.isolated,
    draining: words.draining,
  };
  return (
    <div className={styles.headers}>
      {zones.map(([zone, members]) => (
        <div key={zone} className={styles.zone}>
          {zones.some(([each]) => each !== 0) && <p className={styles.zoneName}>{zone === 0 ? '–' : screen.zone(zone)}</p>}
          <div>
            {members.map(({ node, state }) => (
              <p
                key={node}
                className={styles.node}
                data-node-column={node}
                data-state={state}
                data-unsupported={frame.support?.ended.some(([, of]) => of === node)}
              >
                <b>{names.node(node)}</b> {state !== 'up' && <span>{states[state]}</span>}
              </p>
            ))}
          </div>
        </div>
      ))}
      {hasHeat && <p className={styles.heatTitle}>{words.heat}</p>}
    </div>
  );
}

export function NodeBoxes({ columns }: Pick<ColumnsProps, 'columns'>) {
  return (
    <div className={styles.boxes}>
      {columns.map(({ node, state }) => (
        <div key={node} className={styles.node} data-state={state} />
      ))}
    </div>
  );
}

/** Each box is one fsync, the newest last, and counts the regions whose writes it covers. */
export function Syncs({ columns, frame, isNarrow }: ColumnsProps & { readonly isNarrow: boolean }) {
  const text = useWords(REGIONS_WORDS);
  const words = text.overview;
  const previous = useSession().frame(Math.max(0, frame.number - 1));
  const traffic = useTraffic(frame);
  return (
    <div className={styles.syncs}>
      <b>{words.fsync}</b>
      {columns.map(({ node }) => {
        const disk = diskOf(traffic, frame, node);
        const interrupted = interruptedRegions(traffic, previous, frame, node).length;
        if (interrupted > 0)
          return (
            <p key={node}>
              <span data-interrupted="">{isNarrow ? `✕ ${interrupted}` : words.interrupted(words.regionCount(interrupted))}</span>
            </p>
          );
        return (
          <p key={node}>
            {describeSyncs(disk, text).map(({ sync, label }) => (
              <span key={sync.end} title={label} data-pending={disk.waiting.includes(sync)}>
                {isNarrow ? sync.regions.length : words.regionCount(sync.regions.length)}
              </span>
            ))}
          </p>
        );
      })}
    </div>
  );
}
