/** Draws a node's badge and its note. All places are relative to the node's centre. */
import type { MouseEvent, ReactNode } from 'react';
import type { NodeView } from '#sim';
import type { Role } from '#view/frame';
import { isAmber, type LabelSizes, type PlacedBadge, type PlacedNoteItem } from '#view/stage';
import { TallyRows } from '../../tally/tally.tsx';
import { Strip } from './log-strip.tsx';
import styles from './node-note.module.css';
import { TimerFigure } from './node-timer.tsx';

interface BadgeProps {
  readonly badge: PlacedBadge;
  readonly role: Role;
  readonly isStale: boolean;
  readonly sizes: LabelSizes;
}

export function Badge({ badge: { text, x, y, width, height }, role, isStale, sizes: { font } }: BadgeProps): ReactNode {
  return (
    <g className={styles.badge} transform={`translate(${x} ${y})`} data-badge={isStale ? 'stale' : role}>
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
      <text dy="0.35em" fontSize={font} data-role={role}>
        {text}
      </text>
    </g>
  );
}

interface NodeNoteProps {
  readonly node: NodeView;
  readonly items: readonly PlacedNoteItem[];
  readonly sizes: LabelSizes;
  /** Called by a click on the name of the message that has caused the step. */
  readonly onSelectCause: (() => void) | undefined;
}

export function NodeNote({ items, ...props }: NodeNoteProps): ReactNode {
  return (
    <g data-part="note">
      {items.map((item, position) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: an item has nothing but its rank.
        <NoteItem key={position} item={item} {...props} />
      ))}
    </g>
  );
}

function NoteItem({ item, node, sizes, onSelectCause }: Omit<NodeNoteProps, 'items'> & { readonly item: PlacedNoteItem }): ReactNode {
  const { x, y, width } = item;
  switch (item.type) {
    case 'timer':
      return <TimerFigure node={node} at={item} />;
    case 'strip':
      return <Strip node={node} left={x - width / 2} top={y - 6} />;
    case 'tally':
      return (
        <g transform={`translate(${x - width / 2} ${y}) scale(${item.scale})`} data-mark={item.mark}>
          <TallyRows rows={item.rows} />
        </g>
      );
    default:
      return <Words item={item} font={sizes.font} onSelectCause={onSelectCause} />;
  }
}

interface WordsProps {
  readonly item: Extract<PlacedNoteItem, { readonly type: 'words' }>;
  readonly font: number;
  readonly onSelectCause: (() => void) | undefined;
}

/** The distance between two lines, as a multiple of the font size. */
const LEADING = 1.2;

function Words({ item, font, onSelectCause }: WordsProps): ReactNode {
  const { x, y, width, height, tone, lines } = item;
  const texts = lines.map((line, position) => (
    <text
      key={line}
      x={x}
      y={y + (position - (lines.length - 1) / 2) * LEADING * font}
      dy="0.35em"
      fontSize={font}
      data-mark={isAmber(tone) ? undefined : 'note'}
    >
      {position < lines.length - 1 ? `${line} ` : line}
    </text>
  ));
  if (!isAmber(tone))
    return (
      <g className={styles.words} data-tone={tone}>
        {texts}
      </g>
    );
  const select = (event: MouseEvent): void => {
    if (onSelectCause === undefined) return;
    event.stopPropagation();
    onSelectCause();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keyboard reaches the message through Events.
    <g className={styles.cause} data-names="cause" onClick={select}>
      <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={0.8 * font} />
      {tone === 'message' && <path d={tailPath(item, font)} />}
      {texts}
    </g>
  );
}

/** Returns the tail of a speech bubble, which points at the node in the origin. */
function tailPath({ x, y, width, height }: PlacedNoteItem, font: number): string {
  const clamp = (middle: number, reach: number): number => Math.max(middle - reach, Math.min(middle + reach, 0));
  const [inset, halfBase] = [0.7 * font, 0.42 * font];
  const base = { x: clamp(x, Math.max(0, width / 2 - inset)), y: clamp(y, Math.max(0, height / 2 - inset)) };
  const distance = Math.hypot(base.x, base.y) || 1;
  const towards = { x: -base.x / distance, y: -base.y / distance };
  const point = (along: number, aside: number): string =>
    `${(base.x + towards.x * along - towards.y * aside).toFixed(1)} ${(base.y + towards.y * along + towards.x * aside).toFixed(1)}`;
  return `M${point(inset / 2, halfBase * 1.4)}L${point(inset + 0.55 * font, 0)}L${point(inset / 2, -halfBase * 1.4)}Z`;
}
