/** The diagram of etcd's progress states, with the followers in each. The transition that this event took is amber. */
import type { ReactNode } from 'react';
import type { ProgressEdge, ProgressRow, ProgressState, ProgressTable } from '#view/inspector';
import { useText } from '../../session-context.tsx';
import styles from './progress-machine.module.css';

const SIZE = { width: 272, height: 250 };
const BOX = { left: 30, width: 212, height: 52 };
const TOPS: Readonly<Record<ProgressState, number>> = { StateReplicate: 1, StateProbe: 99, StateSnapshot: 197 };
const STATES = ['StateReplicate', 'StateProbe', 'StateSnapshot'] as const;

/** All transitions between two states share an arrow. `label` is the transform of their causes. */
interface Arrow {
  readonly from: ProgressState;
  readonly to: ProgressState;
  readonly path: string;
  readonly label: string;
  readonly isUpright?: boolean;
}

const ARROWS: readonly Arrow[] = [
  { from: 'StateProbe', to: 'StateReplicate', path: 'M48 95V57m-5 7 5-7 5 7', label: 'translate(58 76)' },
  { from: 'StateReplicate', to: 'StateProbe', path: 'M148 57V95m-5-7 5 7 5-7', label: 'translate(158 76)' },
  { from: 'StateSnapshot', to: 'StateProbe', path: 'M48 193V155m-5 7 5-7 5 7', label: 'translate(58 174)' },
  { from: 'StateProbe', to: 'StateSnapshot', path: 'M148 155V193m-5-7 5 7 5-7', label: 'translate(158 174)' },
  {
    from: 'StateSnapshot',
    to: 'StateReplicate',
    path: 'M28 223H17V27H28m-6-5 6 5-6 5',
    label: 'translate(7 125) rotate(-90)',
    isUpright: true,
  },
  {
    from: 'StateReplicate',
    to: 'StateSnapshot',
    path: 'M244 27H255V223H244m6-5-6 5 6 5',
    label: 'translate(265 125) rotate(90)',
    isUpright: true,
  },
];

const LINE = 15;
/** The followers in a box: the most that are drawn, the centre of the first, and their distance. More are counted. */
const FOLLOWERS = { most: 5, first: 100, pitch: 23 };

export function ProgressMachine({ table }: { readonly table: Pick<ProgressTable, 'rows' | 'edges'> }): ReactNode {
  const { screen, stage } = useText();
  const { progress } = stage;
  const lit = table.edges.filter((edge) => edge.peers.length > 0);
  const name =
    lit.length === 0 ? progress.machine : screen.sentences(lit.map((edge) => progress.took(edge.peers, edge.from, edge.to, edge.reason)));
  return (
    <svg className={styles.machine} viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} role="img" aria-label={name} data-part="progress-states">
      {ARROWS.map((arrow) => (
        <Transitions key={arrow.path} arrow={arrow} edges={table.edges.filter(({ from, to }) => from === arrow.from && to === arrow.to)} />
      ))}
      {STATES.map((state) => (
        <StateBox key={state} state={state} followers={table.rows.filter((row) => row.state === state)} />
      ))}
    </svg>
  );
}

function Transitions({ arrow, edges }: { readonly arrow: Arrow; readonly edges: readonly ProgressEdge[] }): ReactNode {
  const { progress } = useText().stage;
  return (
    <>
      <path className={styles.arrow} d={arrow.path} data-lit={edges.some(({ peers }) => peers.length > 0)} />
      <g transform={arrow.label} textAnchor={arrow.isUpright ? 'middle' : 'start'}>
        {edges.map(({ reason, peers }, line) => (
          <text key={reason} className={styles.words} y={(line - (edges.length - 1) / 2) * LINE} dy="0.35em" data-lit={peers.length > 0}>
            {progress.reason[reason]}
          </text>
        ))}
      </g>
    </>
  );
}

function StateBox({ state, followers }: { readonly state: ProgressState; readonly followers: readonly ProgressRow[] }): ReactNode {
  const { views, stage } = useText();
  const isCounted = followers.length > FOLLOWERS.most;
  return (
    <g transform={`translate(${BOX.left} ${TOPS[state]})`} data-state={state}>
      <rect className={styles.box} width={BOX.width} height={BOX.height} rx={10} />
      <text className={styles.state} x={10} y={22}>
        {views.logs.states[state]}
      </text>
      <text className={styles.words} x={10} y={43}>
        {stage.progress.sends[state]}
      </text>
      {isCounted && (
        <text className={styles.state} x={FOLLOWERS.first} y={22}>
          {stage.log.times(followers.length)}
        </text>
      )}
      {!isCounted &&
        followers.map(({ id, from }, position) => (
          <g
            key={id}
            className={styles.follower}
            transform={`translate(${FOLLOWERS.first + position * FOLLOWERS.pitch} 17)`}
            data-lit={from !== undefined}
          >
            <circle r={10.5} />
            <text dy="0.35em">{id}</text>
          </g>
        ))}
    </g>
  );
}
