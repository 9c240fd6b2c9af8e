/** The lanes under the marks: terms, roles, faults, clients. A few paths in all, whatever the run's length. */

import { memo, useMemo } from 'react';
import type { LanePath } from '#view/timeline';
import { CALL_ROWS, callPaths, FAULT_ROWS, faultPaths, frameScale, ROLE_ROWS, ROW, rolePaths } from '#view/timeline';
import { useText } from '../../session-context.tsx';
import { useRunIndex } from '../../state/run-index.ts';
import styles from './scrubber-lanes.module.css';
import { type SharedLabels, Tape } from './tape.tsx';

interface LanesProps {
  /** The frame at the right end. */
  readonly end: number;
  /** Pixels. */
  readonly width: number;
  readonly sharedWith?: SharedLabels;
}

export const ScrubberLanes = memo(function ScrubberLanes({ end, width, sharedWith }: LanesProps) {
  const { lanes: words } = useText().timeline;
  const run = useRunIndex();
  const { lanes, tape, last } = run;
  const paths = useMemo(() => {
    const line = { width, head: last.number, end };
    return { roles: rolePaths(lanes, tape, line), faults: faultPaths(lanes.faults, line), calls: callPaths(lanes.calls, line) };
  }, [lanes, tape, last, width, end]);
  const rows = Math.min(lanes.roles.length, ROLE_ROWS + 1) > ROLE_ROWS ? 1 : lanes.roles.length;
  return (
    <div className={styles.lanes} aria-hidden="true">
      <Tape run={run} scale={frameScale(end)} width={width} sharedWith={sharedWith} />
      <Lane name="roles" word={words.roles} paths={paths.roles} rows={rows} width={width} />
      <Lane name="faults" word={words.faults} paths={paths.faults} rows={FAULT_ROWS} width={width} />
      <Lane name="clients" word={words.clients} paths={paths.calls} rows={CALL_ROWS} width={width} />
    </div>
  );
});

interface LaneProps {
  readonly name: 'roles' | 'faults' | 'clients';
  readonly word: string;
  readonly paths: readonly LanePath<string>[];
  readonly rows: number;
  readonly width: number;
}

function Lane({ name, word, paths, rows, width }: LaneProps) {
  return (
    <div className={styles.lane} data-lane={name} style={{ '--rows': rows } as React.CSSProperties}>
      <span className={styles.name}>{word}</span>
      <svg className={styles.drawing} viewBox={`0 0 ${width} ${rows * ROW}`} preserveAspectRatio="none" aria-hidden="true">
        {name === 'faults' && <Hatch />}
        {paths.map(({ look, d, fill, opacity }) => (
          <path
            key={`${look} ${fill}`}
            className={styles.bars}
            style={{ fill: fill && `var(--${fill})`, opacity }}
            data-look={look}
            d={d}
          />
        ))}
      </svg>
    </div>
  );
}

function Hatch() {
  return (
    <defs>
      <pattern id="lane-hatch" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect className={styles.hatchGround} width="5" height="5" />
        <path className={styles.hatchLine} d="M0 0v5" />
      </pattern>
    </defs>
  );
}
