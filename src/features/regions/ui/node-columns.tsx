/** The columns of the Regions view: each node's name, state and zone, the box behind its replicas, and its fsyncs. */

import type { Frame } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useSession } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import { diskOf, type NodeColumn } from '../view/index.ts';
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
  const { overview: words, regions: names } = useWords(REGIONS_WORDS);
  const previous = useSession().frame(Math.max(0, frame.number - 1));
  const traffic = useTraffic(frame);
  return (
    <div className={styles.syncs}>
      <b>{words.fsync}</b>
      {columns.map(({ node }) => {
        const { done, waiting } = diskOf(traffic, frame, node);
        const hasCrashed = frame.nodes[node - 1]?.health !== 'up';
        const interrupted = new Set(hasCrashed ? diskOf(traffic, previous, node).waiting.flatMap(({ regions }) => regions) : []);
        if (interrupted.size > 0)
          return (
            <p key={node}>
              <span data-interrupted="">{isNarrow ? `✕ ${interrupted.size}` : words.interrupted(words.regionCount(interrupted.size))}</span>
            </p>
          );
        return (
          <p key={node}>
            {[...done, ...waiting].slice(-3).map((sync) => {
              const describe = sync === waiting[0] ? names.running : waiting.includes(sync) ? names.next : names.done;
              return (
                <span key={sync.end} title={describe(sync.regions.map(names.short).join(', '))} data-pending={waiting.includes(sync)}>
                  {isNarrow ? sync.regions.length : words.regionCount(sync.regions.length)}
                </span>
              );
            })}
          </p>
        );
      })}
    </div>
  );
}
