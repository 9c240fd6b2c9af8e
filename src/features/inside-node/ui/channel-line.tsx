/** One channel: its arrow and name, the proposals that wait at it, and a cross once it is closed. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { type ChannelArrow, type Contents, labelWidth, type Places, placeChips, rounded } from '../view/index.ts';
import parts from './parts.module.css';
import { Chips } from './ready-list.tsx';

type ChannelName = ChannelArrow['name'];

/** The neighbour at which proposals can wait. */
const PREVIOUS: Partial<Record<ChannelName, ChannelName>> = { recvc: 'propc', proposeC: 'confChangeC', commitC: 'proposeC' };

interface ChannelLineProps {
  readonly arrow: ChannelArrow;
  readonly contents: Contents;
  readonly places: Places;
}

export function ChannelLine({ arrow, contents, places }: ChannelLineProps): ReactNode {
  const { source } = useWords(INSIDE_WORDS).inside;
  const { name, from, to, label, anchor } = arrow;
  const isLit = contents.channels.includes(name);
  const isClosed = isLit && contents.channels.includes('errorC');
  const waiting = contents.waiting[name];
  const head = isLit ? 'url(#inside-lit)' : 'url(#inside-quiet)';
  // Where the arrows are close, a waiting proposal covers the next channel.
  const previous = places.isStacked || name === 'recvc' ? PREVIOUS[name] : undefined;
  const isCovered = previous !== undefined && contents.waiting[previous] !== undefined && !places.roomy && !isLit && waiting === undefined;
  if (isCovered && places.isStacked) return null;
  const lift = waiting !== undefined && anchor === 'middle' ? chipHeight(places) / 2 - 1 : 0;
  return (
    <>
      <g className={parts.channel} data-channel={name} data-lit={isLit} data-waiting={waiting !== undefined}>
        <title>{source.channels[name]}</title>
        <path d={rounded([from, to])} markerEnd={waiting === undefined && !isClosed ? head : undefined} />
        {waiting !== undefined && <path d={barAtEnd(arrow)} />}
        {!isCovered && (
          <text x={label.x + (isClosed ? 4 : 0)} y={label.y - lift} dy="0.32em" textAnchor={anchor}>
            {name}
          </text>
        )}
      </g>
      {isClosed && <path className={parts.cut} d={`M${from.x - 6} ${label.y - 6}l12 12m0 -12l-12 12`} />}
      {waiting !== undefined && <Waiting arrow={arrow} labels={waiting} places={places} />}
    </>
  );
}

function chipHeight({ roomy }: Places): number {
  return roomy ? 20 : 14;
}

/** A blocked channel ends in a bar instead of an arrowhead. */
function barAtEnd({ from, to }: ChannelArrow): string {
  return from.y === to.y ? `M${to.x + 3} ${to.y - 7}v14` : `M${to.x - 6} ${to.y - 2}h12`;
}

/** Pixels for a proposal that stands beside an arrow. */
const ROOM = { stacked: 40, beside: 90 } as const;

interface WaitingProps {
  readonly arrow: ChannelArrow;
  readonly labels: readonly string[];
  readonly places: Places;
}

/** Returns the horizontal span for the proposals at a channel, and whether they stand at its right end. */
function spanOf({ name, from, to, label, anchor }: ChannelArrow, places: Places): { x: number; room: number; isAtEnd: boolean } {
  if (places.isStacked) return { x: label.x + labelWidth(name) + 6, room: ROOM.stacked, isAtEnd: false };
  if (anchor === 'middle') return { x: to.x + 7, room: from.x - to.x - 12, isAtEnd: false };
  if (anchor === 'end') return { x: label.x - labelWidth(name, places.fontSize) * 1.2 - 6 - ROOM.beside, room: ROOM.beside, isAtEnd: true };
  const { x } = places.stations.store;
  return { x, room: from.x - 9 - x, isAtEnd: true };
}

function Waiting({ arrow, labels, places }: WaitingProps): ReactNode {
  const { fontSize, roomy } = places;
  const { x, room, isAtEnd } = spanOf(arrow, places);
  const chips = placeChips(
    labels.map((label) => ({ label })),
    undefined,
    room,
    fontSize,
    roomy ? 16 : 8,
  );
  const width = chips.reduce((end, chip) => Math.max(end, chip.x + chip.width), 0);
  const y = arrow.anchor === 'middle' ? arrow.from.y + 1 : arrow.label.y;
  return (
    <g className={parts.waiting} fontSize={fontSize} transform={`translate(0 ${y})`}>
      <Chips chips={chips} x={isAtEnd ? x + room - width : x} height={chipHeight(places)} />
    </g>
  );
}
