/** One stop of the proof: the nodes and logs of its scene, with the argument's symbols and majorities. */
import type { ReactNode } from 'react';
import type { NodeId } from '#raft';
import { entryAt, type Frame, lastIdOf } from '#sim';
import { roleOf } from '#view/frame';
import { cellShapes, cellText } from '#view/log';
import { Shapes } from '../../../pictures/shapes.tsx';
import { useText } from '../../../session-context.tsx';
import { NodeShape } from '../../../stage/ring/node/node-shape.tsx';
import { termStyle } from '../../../stage/ring/node/term-style.ts';
import type { Majority, ProofFigure, ProofScene } from '../../lesson/proof/figures.ts';
import { proofWords } from '../../lesson/proof/words.ts';
import { sceneFrame, usePlayedRun } from '../pictures/played-run.ts';
import styles from './drawing.module.css';

type Node = Frame['nodes'][number];

/** In pixels, at the width of a phone. */
const SIZE = { width: 340, top: 38, bottom: 26, row: 46, column: 52, cell: { width: 46, height: 32 } } as const;
const X = { voters: 22, symbol: 46, holders: 66, node: 94, logs: 130 } as const;

const rowTop = (node: NodeId): number => SIZE.top + (node - 1) * SIZE.row;
const rowMiddle = (node: NodeId): number => rowTop(node) + SIZE.row / 2;
const columnLeft = (index: number): number => X.logs + (index - 1) * SIZE.column;
const columnMiddle = (index: number): number => columnLeft(index) + SIZE.cell.width / 2;

/** Returns the box of a log's cells from one index to another, with a margin. */
function cellsBox(node: NodeId, from: number, to: number, margin: number): Record<'x' | 'y' | 'width' | 'height', number> {
  const { width, height } = SIZE.cell;
  return {
    x: columnLeft(from) - margin,
    y: rowMiddle(node) - height / 2 - margin,
    width: (to - from) * SIZE.column + width + 2 * margin,
    height: height + 2 * margin,
  };
}

interface ProofDrawingProps {
  readonly figure: ProofFigure;
  readonly stop: ProofScene;
  /** While false, the drawing stays empty unless its run has been played already. */
  readonly mayPlay?: boolean;
}

export function ProofDrawing({ figure: { rows, shows }, stop, mayPlay }: ProofDrawingProps): ReactNode {
  const { course } = useText();
  const run = usePlayedRun(stop.run, mayPlay);
  const frame = typeof run === 'object' ? sceneFrame(run, stop.scene) : undefined;
  const description = useDescription(frame, stop, shows) ?? (run === 'failed' ? course.picture.failed : course.picture.drawing);
  const height = rowTop(rows + 1) + SIZE.bottom;
  return (
    <svg
      className={styles.drawing}
      viewBox={`0 0 ${SIZE.width} ${height}`}
      role="img"
      aria-label={description}
      aria-busy={run === undefined}
      data-part="proof"
    >
      {run === 'failed' && (
        <text x={SIZE.width / 2} y={height / 2}>
          {course.picture.failed}
        </text>
      )}
      {frame !== undefined && <Scene frame={frame} stop={stop} shows={shows} />}
    </svg>
  );
}

function useDescription(frame: Frame | undefined, stop: ProofScene, shows: ProofFigure['shows']): string | undefined {
  const text = useText();
  const words = proofWords(text.language);
  const rows = frame?.nodes.map((node) => {
    const symbols = Object.entries(stop.nodes ?? {}).flatMap(([symbol, id]) => (id === node.id ? symbol : []));
    const majorities = stop.majorities?.flatMap(({ nodes, label }) => (nodes.includes(node.id) ? words.majorities[label] : [])) ?? [];
    const cells = entriesOf(node).map((entry) => `${shows === 'logs' ? `t${entry.term} ` : ''}${cellText(text, entry, 6)}`);
    return `${text.screen.node(node.id)}: ${[...symbols, ...majorities, ...cells].join(', ')}`;
  });
  return rows?.join('; ');
}

function entriesOf({ log }: Node): readonly NonNullable<ReturnType<typeof entryAt>>[] {
  return Array.from({ length: lastIdOf(log).index }, (_, at) => entryAt(log, at + 1) ?? []).flat();
}

interface SceneProps {
  readonly frame: Frame;
  readonly stop: ProofScene;
  readonly shows: ProofFigure['shows'];
}

function Scene({ frame: { nodes }, stop, shows }: SceneProps): ReactNode {
  const words = proofWords(useText().language);
  const { majorities: [holders, voters] = [], entries = [], prefix } = stop;
  const indexes = Array.from({ length: Math.max(...nodes.map(({ log }) => lastIdOf(log).index)) }, (_, at) => at + 1);
  const newestTerm = Math.max(...nodes.flatMap((node) => (roleOf(node) === 'leader' ? node.term : [])));
  return (
    <>
      {holders && <MajorityOutline majority={holders} left={X.holders} right={columnLeft(3) - 1} kind="holders" />}
      {voters && <MajorityOutline majority={voters} left={X.voters} right={X.logs - 9} kind="voters" />}
      {prefix?.nodes.map((node) => (
        <rect key={node} className={styles.prefix} rx={7} {...cellsBox(node, 1, prefix.index, 5)} />
      ))}
      {indexes.map((index) => (
        <text key={index} className={styles.index} x={columnMiddle(index)} y={12}>
          {index}
        </text>
      ))}
      {nodes.map((node) => (
        <Row key={node.id} node={node} shows={shows} isStale={roleOf(node) === 'leader' && node.term < newestTerm} />
      ))}
      {entries.map(({ symbol, index, term, termSymbol, isBelow }) => (
        <g key={symbol} className={styles.entry} data-below={isBelow}>
          <text x={columnMiddle(index)} y={isBelow ? rowTop(nodes.length + 1) + 15 : SIZE.top - 7}>
            {termSymbol === undefined ? symbol : words.entry(symbol, termSymbol)}
          </text>
          {nodes.map(({ id, log }) => entryAt(log, index)?.term === term && <rect key={id} rx={5} {...cellsBox(id, index, index, 2)} />)}
        </g>
      ))}
      {Object.entries(stop.nodes ?? {}).map(([symbol, node]) => (
        <text key={symbol} className={styles.symbol} x={X.symbol} y={rowMiddle(node) + 7}>
          {symbol}
        </text>
      ))}
    </>
  );
}

interface MajorityOutlineProps {
  readonly majority: Majority;
  readonly left: number;
  readonly right: number;
  readonly kind: 'holders' | 'voters';
}

function MajorityOutline({ majority: { nodes, label }, left, right, kind }: MajorityOutlineProps): ReactNode {
  const words = proofWords(useText().language);
  const top = rowTop(Math.min(...nodes));
  const bottom = rowTop(Math.max(...nodes) + 1);
  // The voters' label stands under the last row, and a line leads to it.
  const place = kind === 'holders' ? { x: X.logs + 22, y: top - 7 } : { x: 0, y: rowTop(6) + 17 };
  return (
    <g className={styles[kind]}>
      <rect x={left} y={top} width={right - left} height={bottom - top} rx={10} />
      {kind === 'voters' && <path d={`M${left + 14} ${bottom}V${place.y - 12}`} />}
      <text {...place}>{words.majorities[label]}</text>
    </g>
  );
}

function Row({ node, shows, isStale }: { readonly node: Node; readonly shows: SceneProps['shows']; readonly isStale: boolean }): ReactNode {
  const text = useText();
  const hasTerms = shows !== 'commands';
  const role = hasTerms || roleOf(node) === 'down' ? roleOf(node) : 'follower';
  const cells = entriesOf(node).flatMap((entry) =>
    cellShapes(
      {
        term: hasTerms ? entry.term : undefined,
        label: cellText(text, entry, 6),
        state: entry.index <= node.commit ? 'committed' : 'stored',
      },
      cellsBox(node.id, entry.index, entry.index, 0),
    ),
  );
  return (
    <>
      <g
        className={styles.node}
        style={hasTerms ? termStyle(node.term) : undefined}
        transform={`translate(${X.node} ${rowMiddle(node.id)})`}
        data-filled={role === 'leader' && !isStale}
      >
        <NodeShape role={role} radius={17} stale={isStale} />
        <text y={hasTerms ? -1 : 5}>{node.id}</text>
        {hasTerms && <text className={styles.term} y={11}>{`t${node.term}`}</text>}
      </g>
      <Shapes shapes={cells} />
      {shows === 'votes' && node.vote !== 0 && (
        <text className={styles.vote} x={X.logs + 4} y={rowMiddle(node.id) + 5}>
          {proofWords(text.language).vote(node.vote)}
        </text>
      )}
    </>
  );
}
