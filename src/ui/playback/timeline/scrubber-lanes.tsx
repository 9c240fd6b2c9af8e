/** The lanes under the marks: terms, roles, faults, clients. A few paths in all, whatever the run's length. */

import { memo } from 'react';
import type { LanePath } from '#view/timeline';
import { CALL_ROWS, callPaths, FAULT_ROWS, faultPaths, ROLE_ROWS, ROW, rolePaths } from '#view/timeline';
import { useText } from '../../session-context.tsx';
import { useMoreDetail } from '../../state/layout.ts';
import { useRunIndex, useTimelineScale } from '../../state/run-index.ts';
import styles from './scrubber-lanes.module.css';
import { type SharedLabels, Tape } from './tape.tsx';

interface LanesProps {
  /** Pixels. */
  readonly width: number;
  readonly sharedWith?: SharedLabels;
}

export const ScrubberLanes = memo(function ScrubberLanes({ width, sharedWith }: LanesProps) {
  const { lanes: words } = useText().timeline;
  const run = useRunIndex();
  const { lanes, tape, last } = run;
  const scale = useTimelineScale();
  const isDetailed = useMoreDetail();
  const line = { width, head: last.number, scale };
  const rows = Math.min(lanes.roles.length, ROLE_ROWS + 1) > ROLE_ROWS ? 1 : lanes.roles.length;
  return (
    <div className={styles.lanes} aria-hidden="true">
      <Tape run={run} scale={scale.positionOf} width={width} sharedWith={sharedWith} />
      {isDetailed && <Lane name="roles" word={words.roles} paths={rolePaths(lanes, tape, line)} rows={rows} width={width} />}
      <Lane name="faults" word={words.faults} paths={faultPaths(lanes.faults, line)} rows={FAULT_ROWS} width={width} />
      {isDetailed && <Lane name="clients" word={words.clients} paths={callPaths(lanes.calls, line)} rows={CALL_ROWS} width={width} />}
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
