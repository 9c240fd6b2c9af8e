/** A node's client in its fixed place: a figure, the request, and the result or what the request waits for. */
import type { ReactNode } from 'react';
import type { LabelSizes } from '#view/stage';
import { openTab } from '../../../tabs.ts';
import type { ClientLabel } from '../labels/fill-places.ts';
import styles from './client-layer.module.css';
import { FIGURE } from './client-layer.tsx';

/** The height of `FIGURE` with a gap under it, in pixels. */
const FIGURE_HEIGHT = 20;

export function ClientMark({
  request: { node, state, description },
  place,
  sizes,
}: ClientLabel & { readonly sizes: LabelSizes }): ReactNode {
  const { x, y, width, height, figure, count, lines } = place;
  const scale = sizes.figure / FIGURE_HEIGHT;
  return (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a part of a picture is not interactive.
    <g className={styles.request} role="img" aria-label={description} data-tip={description} data-state={state} data-asked={node}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the key C and the Client menu open the client too. */}
      <g className={styles.client} fontSize={sizes.font} data-mark="client" data-state={state} onClick={() => openTab('client')}>
        <rect x={x - width / 2} y={y - height / 2} width={width} height={height} />
        {figure !== undefined && <path d={FIGURE} transform={`translate(${figure.x} ${figure.y}) scale(${scale})`} />}
        {lines.map((line) => (
          <text key={line.y} className={line.isResult ? styles.result : styles.asked} x={x} y={line.y} dy="0.36em">
            {line.text}
          </text>
        ))}
        {figure !== undefined && count !== undefined && (
          <text className={styles.further} x={figure.x + 9 * scale} y={figure.y} dy="0.3em">
            {count}
          </text>
        )}
      </g>
    </g>
  );
}
