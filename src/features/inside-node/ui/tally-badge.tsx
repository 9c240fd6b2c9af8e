/** The core's count, beside the node's name: a dot for each voter, filled if it counts. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { describeTally, type InsideScene, labelWidth, tallyCount, tallyName } from '../view/index.ts';
import parts from './parts.module.css';

/** In pixels: the distance between two dots, and the space around the texts. */
const PITCH = 20;
const PADDING = 7;

interface TallyBadgeProps {
  readonly scene: InsideScene;
  readonly node: number;
  readonly x: number;
}

export function TallyBadge({ scene: { tally, places }, node, x }: TallyBadgeProps): ReactNode {
  const text = useWords(INSIDE_WORDS);
  const { frame, fontSize } = places;
  const [half] = tally.halves;
  if (half === undefined || half.voters.length === 0) return null;
  const isText = tally.change !== undefined;
  const name = isText ? describeTally(tally, text) : tallyName(tally, text);
  const count = tallyCount(tally, text);
  const start = labelWidth(name, fontSize) + 2 * PADDING;
  // The badge may reach beyond the frame, above the peers.
  const room = frame.x + frame.width + 2 * PITCH - x - start;
  const dots = !isText && tally.halves.length === 1 && half.voters.length * PITCH <= room ? half.voters : [];
  const end = dots.length * PITCH;
  const countWidth = labelWidth(count, fontSize) + 2 * PADDING;
  // "0 of 3" would seem to deny the node's own vote or copy, which only waits for Advance.
  const hasCount = dots.length === 0 ? !isText : tally.of !== 'voters' && half.have.length > 0 && end + countWidth <= room;
  return (
    <g className={parts.tally} transform={`translate(${x} ${frame.y})`} fontSize={fontSize} data-lit={tally.isLit}>
      <title>{describeTally(tally, text)}</title>
      <rect y="-12" width={start + end + (hasCount ? countWidth : 3)} height="24" rx="12" />
      <text x={start / 2 + 1} dy="0.35em">
        {name}
      </text>
      {dots.map((id, i) => (
        <g
          key={id}
          transform={`translate(${start + (i + 0.5) * PITCH} 0)`}
          data-counts={half.have.includes(id)}
          data-own={id === node && tally.of !== 'voters'}
        >
          <circle r="8.5" />
          <text dy="0.35em" fontSize="12">
            {id}
          </text>
        </g>
      ))}
      {hasCount && (
        <text x={start + end + countWidth / 2 - 1} dy="0.35em">
          {count}
        </text>
      )}
    </g>
  );
}
