/** Draws shapes on the page. The names of their colours become the tokens of the style sheet. */
import { memo, type ReactNode } from 'react';
import type { Drawing, Ink, Shape } from '#view/drawing';
import styles from './shapes.module.css';

export const Shapes = memo(function Shapes({ shapes }: { readonly shapes: readonly Shape[] }): ReactNode {
  return shapes.map(shapeElement);
});

export function shapeElement(shape: Shape, position: number): ReactNode {
  if (shape.type === 'path') {
    // Chromium composites each element with `opacity` separately, in every animation frame.
    const opacity = shape.opacity === 1 ? undefined : shape.opacity;
    return (
      <path
        key={position}
        d={shape.d}
        fill={colour(shape.fill)}
        stroke={shape.stroke && colour(shape.stroke)}
        strokeWidth={shape.stroke && shape.width}
        strokeDasharray={shape.dash}
        fillOpacity={opacity}
        strokeOpacity={opacity}
      />
    );
  }
  return (
    <text
      key={position}
      className={shape.font === 'text' ? styles.text : styles.number}
      data-bold={shape.bold || undefined}
      x={shape.x}
      y={shape.y}
      transform={shape.turned ? `rotate(-90 ${shape.x} ${shape.y})` : undefined}
      textAnchor={shape.anchor}
      fill={colour(shape.ink)}
      stroke={shape.rim && colour(shape.rim)}
    >
      {shape.word}
    </text>
  );
}

function colour(ink: Ink | undefined): string {
  return ink === undefined ? 'none' : `var(--${ink})`;
}

/** Draws a whole drawing on the page, in its own size. */
export function DrawingView({ drawing: { width, height, layers } }: { readonly drawing: Drawing }): ReactNode {
  return (
    <svg width={width} height={height} viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {layers.map(({ shapes, x, y, window }) => (
        <svg key={`${x} ${y}`} {...window} aria-hidden="true">
          <g transform={`translate(${x - (window?.x ?? 0)} ${y - (window?.y ?? 0)})`}>
            <Shapes shapes={shapes} />
          </g>
        </svg>
      ))}
    </svg>
  );
}
