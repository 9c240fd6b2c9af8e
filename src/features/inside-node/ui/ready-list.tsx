/** The rows of the Ready, in the node loop's box. */
import type { ReactNode } from 'react';
import type { Entry } from '#raft';
import { useWords } from '#ui/feature-text.ts';
import { termStyle } from '#ui/kit/ring.ts';
import { useStep } from '#ui/kit/run.ts';
import { Shapes } from '#ui/kit/shapes.ts';
import { word } from '#view/drawing';
import { cellShapes, cellWidth, entryLabel } from '#view/log';
import { codeWidth } from '#view/stage';
import { INSIDE_WORDS } from '../text/index.ts';
import { type Contents, cellLabel, labelWidth, type PlacedChip, type Places, placeChips, STATUS_TONES } from '../view/index.ts';
import styles from './inside.module.css';
import parts from './parts.module.css';

const SIGNS = { empty: '–', open: '○', busy: '…', done: '✓', lost: '✗' } as const;

/** In pixels: the least height of a row, and the width from which a status is written out. */
const MIN_ROW = 14;
const WITH_WORDS = 310;
/** The pixels that an entry's cell leaves free in its share of a row. */
const CELL_MARGIN = 8;

export function ReadyList({ contents, places }: { readonly contents: Contents; readonly places: Places }): ReactNode {
  const text = useWords(INSIDE_WORDS);
  const words = text.inside.ready;
  const { history } = useStep();
  const { stations, heading, fontSize, roomy } = places;
  const margin = roomy ? 8 : 3;
  const width = stations.loop.width - 2 * margin;
  const height = stations.loop.height - heading - margin;
  const rows = contents.rows.filter(({ status }) => status !== 'none' || contents.rows.length * MIN_ROW <= height);
  const pitch = height / Math.max(6, rows.length);
  const chipHeight = Math.min(24, pitch - 2);
  const asCell = (entry: Entry, room: number): { readonly label: string; readonly width: number } => {
    const fitting = cellLabel(entry, { width: room - indexWidth(entry) - CELL_MARGIN, height: chipHeight }, text, history);
    const label = fitting || entryLabel(text, entry, history);
    return { label, width: indexWidth(entry) + cellWidth({ term: entry.term, label }, chipHeight) };
  };
  return (
    <g transform={`translate(${stations.loop.x + margin} ${stations.loop.y + heading})`} fontSize={fontSize} data-past={contents.isPast}>
      <rect className={styles.table} width={width} height={height} rx="5" />
      {rows.map(({ name, chips, summary, status }, i) => {
        const tone = STATUS_TONES[status];
        const sign = tone === 'done' || tone === 'lost' ? `${SIGNS[tone]} ` : '';
        const state = width < WITH_WORDS ? SIGNS[tone] : sign + words.status[status];
        const left = roomy ? 156 : Math.max(66, labelWidth(name) + 8);
        const room = width - left - labelWidth(state, fontSize) - margin - 3;
        const sized = chips.map((chip) => (chip.entry === undefined ? chip : { ...chip, ...asCell(chip.entry, room / chips.length) }));
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: Messages can stand both before and after the save.
          <g key={i} className={parts.field} transform={`translate(0 ${(i + 0.5) * pitch})`} data-field={name} data-tone={tone}>
            <title>{[...chips.map(({ label }) => label), words.status[status]].join('\n')}</title>
            <rect x="1" y={-pitch / 2} width={width - 2} height={pitch} rx="4" />
            <text className={parts.name} x={margin + 1} dy="0.35em">
              {name}
            </text>
            <Chips chips={placeChips(sized, summary, room, fontSize, roomy ? 16 : 6)} x={left} height={chipHeight} />
            <text className={parts.status} x={width - margin - 1} dy="0.35em">
              {state}
            </text>
          </g>
        );
      })}
    </g>
  );
}

interface ChipsProps {
  readonly chips: readonly PlacedChip[];
  readonly x: number;
  readonly height: number;
}

export function Chips({ chips, x: left, height }: ChipsProps): ReactNode {
  return chips.map(({ label, x, width, message, entry, state }) =>
    entry === undefined ? (
      <g
        key={x}
        className={message === undefined ? parts.chip : `${parts.chip} ${styles.messageColor}`}
        style={message && termStyle(message.term)}
      >
        <rect x={left + x} y={-height / 2} width={width} height={height} rx={message === undefined ? 4 : height / 2} />
        <text x={left + x + width / 2} dy="0.35em">
          {label}
        </text>
      </g>
    ) : (
      <EntryWithIndex key={x} entry={entry} label={label} state={state} x={left + x} height={height} />
    ),
  );
}

interface EntryWithIndexProps extends Pick<PlacedChip, 'label' | 'state' | 'x'> {
  readonly entry: Entry;
  readonly height: number;
}

function EntryWithIndex({ entry, label, state = 'stored', x, height }: EntryWithIndexProps): ReactNode {
  const cell = { term: entry.term, label, state };
  const box = { x: x + indexWidth(entry), y: -height / 2, width: cellWidth(cell, height), height };
  return (
    <g>
      <Shapes shapes={[word(box.x - 3, 4.5, `${entry.index}`, 'ink-muted', { anchor: 'end' }), ...cellShapes(cell, box)]} />
    </g>
  );
}

function indexWidth({ index }: Entry): number {
  return codeWidth(`${index}`, 12) + 6;
}
