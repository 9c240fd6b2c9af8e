/** The canvas and the shapes that the drawn figures share. */
import type { ReactNode } from 'react';
import type { NodeView } from '#sim';
import { useBox } from '#ui/controls/use-box.ts';
import { NodeShape } from '#ui/kit/ring.ts';
import { roleOf } from '#view/frame';
import styles from './figures.module.css';

export type Point = readonly [x: number, y: number];

/** The widths at which a figure is laid out: for a slide, and for a phone. */
export const WIDTH = { wide: 740, narrow: 360 } as const;
export type Format = keyof typeof WIDTH;

/** Below this scale, labels would be smaller than 12 pixels, so the figure scrolls instead. */
const MIN_SCALE = 12 / 14;

const MARGIN = 8;

interface CanvasProps {
  /** The figure in words. */
  readonly description: string;
  readonly height: (format: Format) => number;
  readonly children: (format: Format) => ReactNode;
}

export function Canvas({ description, height, children }: CanvasProps): ReactNode {
  const [box, size] = useBox();
  const format = size.width - 2 * MARGIN < WIDTH.wide * MIN_SCALE ? 'narrow' : 'wide';
  const fit = Math.min((size.width - 2 * MARGIN) / WIDTH[format], (size.height - 1) / height(format));
  const scale = Math.max(MIN_SCALE, fit);
  return (
    <div ref={box} className={styles.canvas} role="img" aria-label={description} tabIndex={fit < MIN_SCALE ? 0 : undefined}>
      <svg width={WIDTH[format] * scale} height={height(format) * scale} aria-hidden="true">
        <g transform={`scale(${scale})`}>{children(format)}</g>
      </svg>
    </div>
  );
}

const LINE_HEIGHT = 17;

interface LabelProps {
  /** The middle of the text's lines. */
  readonly at: Point;
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly kind?: 'heading' | 'strong' | 'muted' | 'value' | undefined;
  readonly fill?: string | undefined;
  readonly children: string;
}

export function Label({ at: [x, y], anchor = 'middle', kind, fill, children }: LabelProps): ReactNode {
  const lines = children.split('\n');
  return lines.map((line, i) => {
    const baseline = y + 5 + (i - (lines.length - 1) / 2) * LINE_HEIGHT;
    return (
      <text key={baseline} className={styles.label} x={x} y={baseline} textAnchor={anchor} data-kind={kind} style={{ fill }}>
        {line}
      </text>
    );
  });
}

/** A line through at least two points, with its head at the last. */
export function Arrow({ points, isMarked }: { readonly points: readonly Point[]; readonly isMarked: boolean }): ReactNode {
  const [[fromX, fromY], [x, y]] = points.slice(-2) as [Point, Point];
  const degrees = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI;
  return (
    <g className={styles.arrow} data-marked={isMarked}>
      <path d={`M${points.join('L')}`} />
      <path d="M-7 -5L0 0L-7 5" transform={`translate(${x} ${y}) rotate(${degrees})`} />
    </g>
  );
}

/** A node in the shape that it has on the ring. */
export function NodeToken({ node, at, radius }: { readonly node: NodeView; readonly at: Point; readonly radius: number }): ReactNode {
  const role = roleOf(node);
  return (
    <g transform={`translate(${at})`} data-figure-node={node.id}>
      <rect x={-radius} y={-radius} width={2 * radius} height={2 * radius} fill="transparent" />
      <NodeShape role={node.health === 'up' ? role : 'off'} radius={radius} term={node.term} paused={node.paused} />
      <Label at={[0, 0]} kind="strong" fill={role === 'leader' ? 'var(--surface)' : undefined}>{`${node.id}`}</Label>
    </g>
  );
}
