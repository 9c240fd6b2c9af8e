/** The rows of the Ready, in the node loop's box. */
import type { CSSProperties, ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { messageKind, termLook } from '#view/frame';
import { INSIDE_WORDS } from '../text/index.ts';
import { type Contents, labelWidth, type PlacedChip, type Places, placeChips, STATUS_TONES } from '../view/index.ts';
import styles from './inside.module.css';
import parts from './parts.module.css';

const SIGNS = { empty: '–', open: '○', busy: '…', done: '✓', lost: '✗' } as const;

/** In pixels: the least height of a row, and the width from which a status is written out. */
const MIN_ROW = 14;
const WITH_WORDS = 310;

export function ReadyList({ contents, places }: { readonly contents: Contents; readonly places: Places }): ReactNode {
  const words = useWords(INSIDE_WORDS).inside.ready;
  const { stations, heading, fontSize, roomy } = places;
  const margin = roomy ? 8 : 3;
  const width = stations.loop.width - 2 * margin;
  const height = stations.loop.height - heading - margin;
  const rows = contents.rows.filter(({ status }) => status !== 'none' || contents.rows.length * MIN_ROW <= height);
  const pitch = height / Math.max(6, rows.length);
  return (
    <g transform={`translate(${stations.loop.x + margin} ${stations.loop.y + heading})`} fontSize={fontSize} data-past={contents.isPast}>
      <rect className={styles.table} width={width} height={height} rx="5" />
      {rows.map(({ name, chips, summary, status }, i) => {
        const tone = STATUS_TONES[status];
        const sign = tone === 'done' || tone === 'lost' ? `${SIGNS[tone]} ` : '';
        const state = width < WITH_WORDS ? SIGNS[tone] : sign + words.status[status];
        const left = roomy ? 156 : Math.max(66, labelWidth(name) + 8);
        const room = width - left - labelWidth(state, fontSize) - margin - 3;
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: Messages can stand both before and after the save.
          <g key={i} className={parts.field} transform={`translate(0 ${(i + 0.5) * pitch})`} data-field={name} data-tone={tone}>
            <title>{[...chips.map(({ label }) => label), words.status[status]].join('\n')}</title>
            <rect x="1" y={-pitch / 2} width={width - 2} height={pitch} rx="4" />
            <text className={parts.name} x={margin + 1} dy="0.35em">
              {name}
            </text>
            <Chips chips={placeChips(chips, summary, room, fontSize, roomy ? 16 : 6)} x={left} height={Math.min(24, pitch - 2)} />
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
  return chips.map(({ label, x, width, message, entry }) => (
    <g
      key={x}
      className={message === undefined ? parts.chip : `${parts.chip} ${styles.messageColor}`}
      data-kind={message && messageKind(message)}
      style={entry && ({ '--fill': `color-mix(in srgb, var(--term-${termLook(entry.term).slot}) 30%, var(--surface))` } as CSSProperties)}
    >
      <rect x={left + x} y={-height / 2} width={width} height={height} rx={message === undefined ? 4 : height / 2} />
      <text x={left + x + width / 2} dy="0.35em">
        {label}
      </text>
    </g>
  ));
}
