/** The schematic of one line of a proof. It has the same size for all lines of that proof. */

import type { ReactNode } from 'react';
import { cellShapes } from '#view/log';
import { COURSE_WORDS } from '#view/text';
import { useWords } from '../../../feature-text.ts';
import { Shapes } from '../../../pictures/shapes.tsx';
import { useText } from '../../../session-context.tsx';
import type { ProofId } from '../../content/pictures/pictures.ts';
import { PROOF_FIGURES, type ProofText, type Schematic, UNKNOWN } from '../../content/proofs/figures.ts';
import { proofText } from '../../content/proofs/words.ts';
import styles from './drawing.module.css';

/** In pixels, at the width of a phone. */
const WIDTH = 340;
const NODES = { height: 78, left: 58, spacing: 56, middle: 46, radius: 15 } as const;
const LOGS = { left: 96, row: 36, column: 54 } as const;
const CELL = { width: 48, height: 28 } as const;
const NOTE_HEIGHT = 26;

const nodeCentre = (position: number): number => NODES.left + position * NODES.spacing;

interface ProofDrawingProps {
  readonly id: ProofId;
  /** Counted from 1. */
  readonly line: number;
  /** False beside a question, whose changed rule may make the note untrue. */
  readonly hasNote?: boolean;
}

export function ProofDrawing({ id, line, hasNote = true }: ProofDrawingProps): ReactNode {
  const { lines, groups } = proofText(id, useText().language);
  const { schematics } = PROOF_FIGURES[id];
  const schematic = schematics[line - 1] as Schematic;
  const note = lines[line - 1]?.note;
  const logsTop = schematic.nodes === undefined ? 2 : NODES.height;
  const rows = Math.max(...schematics.map(({ logs = {} }) => Object.keys(logs).length));
  const height = logsTop + rows * LOGS.row + (hasNote ? NOTE_HEIGHT : 0);
  return (
    <svg className={styles.drawing} viewBox={`0 0 ${WIDTH} ${height}`} role="img" aria-label={note} data-part="proof">
      <Nodes {...schematic} labels={groups} />
      <g transform={`translate(${LOGS.left} ${logsTop})`}>
        <Logs {...schematic} />
      </g>
      <text className={styles.centred} x={WIDTH / 2} y={height - 7}>
        {hasNote && note}
      </text>
    </svg>
  );
}

function Nodes({ nodes, groups, labels }: Schematic & { readonly labels: ProofText['groups'] }): ReactNode {
  return (
    <>
      {groups?.map(([first, last], at) => {
        // The second outline is larger, so that both stay visible where they overlap.
        const margin = NODES.radius + 5 + 4 * at;
        const width = (last - first) * NODES.spacing + 2 * margin;
        return (
          <g key={first} className={at === 0 ? styles.firstGroup : styles.secondGroup}>
            <rect x={nodeCentre(first) - margin} y={NODES.middle - margin} width={width} height={2 * margin} rx={margin} />
            <text className={styles.centred} x={nodeCentre((first + last) / 2)} y={15}>
              {labels?.[at]}
            </text>
          </g>
        );
      })}
      {nodes?.map((symbol, position) => (
        <g key={nodeCentre(position)} className={styles.node} transform={`translate(${nodeCentre(position)} ${NODES.middle})`}>
          <circle r={NODES.radius} />
          <text className={styles.centred} y={5}>
            {symbol}
          </text>
        </g>
      ))}
    </>
  );
}

function Logs({ logs = {}, sharedCells, deletedEntry }: Schematic): ReactNode {
  const { proof: words } = useWords(COURSE_WORDS).course;
  const rows = Object.entries(logs);
  return (
    <>
      {sharedCells !== undefined && (
        <rect className={styles.shared} x={-3} width={sharedCells * LOGS.column} height={rows.length * LOGS.row} rx={6} />
      )}
      {rows.map(([node, cells], row) => (
        <g key={node} transform={`translate(0 ${row * LOGS.row + 4})`} data-log={node}>
          <text x={-12} y={19} textAnchor="end">
            {words.logOf(node)}
          </text>
          {cells.map((label, column) => {
            const box = { x: column * LOGS.column, y: 0, ...CELL };
            const state = label === deletedEntry ? 'lost' : 'stored';
            if (label !== UNKNOWN) return <Shapes key={box.x} shapes={cellShapes({ term: undefined, label, state }, box)} />;
            return (
              <g key={box.x} className={styles.unknown}>
                <rect {...box} rx={3} />
                <text className={styles.centred} x={box.x + CELL.width / 2} y={19}>
                  {label}
                </text>
              </g>
            );
          })}
        </g>
      ))}
    </>
  );
}
