/** A scenario at a glance: its cluster, what happens to it, and what it is about. Drawn from its file, as the stage draws nodes. */
import { type ChapterName, presetSketch } from '#scenario';
import { type RingMoment, type RingNode, ringOf } from '#view/library';
import { Icon, type IconName } from '../../controls/icon.tsx';
import { NodeShape } from '../../stage/ring/node/node-shape.tsx';
import { SCENARIO_MOMENTS } from './scenario-moments.ts';
import styles from './scenario-picture.module.css';

/** What stands in the middle; partitions and membership changes show in the ring itself. */
const SIGNS: Partial<Record<ChapterName, { readonly name: IconName } | { readonly path: string }>> = {
  replication: { name: 'logs' },
  snapshots: { path: 'M4 8h12v8H4zM6 5h8M8 2.500h4' },
  reads: { path: 'M2.500 10c3.500-5.300 11.500-5.300 15 0-3.500 5.300-11.500 5.300-15 0ZM10 8a2 2 0 1 0 .01 0Z' },
  progress: { name: 'logs' },
  disks: { name: 'disk' },
  bugs: { name: 'alert' },
};

const MOMENTS: Partial<Record<string, RingMoment>> = SCENARIO_MOMENTS;

/** Pixels. */
const RADIUS = 19;
const SIGN = 17;

export function ScenarioPicture({ id, chapter }: { readonly id: string; readonly chapter: ChapterName }) {
  const sketch = presetSketch(id);
  if (sketch === undefined) return null;
  const moment = MOMENTS[id];
  const { nodes, radius, wall } = ringOf({ ...sketch, apart: (moment ?? sketch).apart });
  const sign = SIGNS[chapter];
  return (
    <svg className={styles.picture} width="72" height="60" viewBox={`${sketch.joining > 0 ? -29 : -36} -30 72 64`} aria-hidden="true">
      {wall === undefined ? (
        <circle className={styles.ring} r={RADIUS} />
      ) : (
        <line className={styles.wall} x1={wall[0] * RADIUS} y1={wall[1] * RADIUS} x2={wall[2] * RADIUS} y2={wall[3] * RADIUS} />
      )}
      {nodes.map((node, index) => {
        const key = `${node.x} ${node.y}`;
        const state = moment?.nodes[index];
        if (state === undefined) return <Node key={key} node={node} radius={radius * RADIUS} />;
        return (
          <g key={key} transform={`translate(${node.x * RADIUS} ${node.y * RADIUS})`}>
            <NodeShape {...state} radius={radius * RADIUS} />
          </g>
        );
      })}
      {sign !== undefined && (
        <g className={styles.sign} data-chapter={chapter} transform={`translate(${-SIGN / 2} ${-SIGN / 2})`}>
          <Icon {...sign} size={SIGN} />
        </g>
      )}
    </svg>
  );
}

function Node({ node: { x, y, role }, radius }: { readonly node: RingNode; readonly radius: number }) {
  const [cx, cy] = [x * RADIUS, y * RADIUS];
  if (role === 'leader') {
    return <rect className={styles.leader} x={cx - radius} y={cy - radius} width={2 * radius} height={2 * radius} rx={radius / 3} />;
  }
  return (
    <>
      <circle className={styles.node} data-role={role} cx={cx} cy={cy} r={radius} />
      {role === 'joining' && <path className={styles.plus} d={`M${cx - 2.5} ${cy}h5M${cx} ${cy - 2.5}v5`} />}
    </>
  );
}
