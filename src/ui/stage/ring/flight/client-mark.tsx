/** A node's client: a figure, the request, and the result or what the request waits for. */
import type { ReactNode } from 'react';
import { openTab } from '../../../tabs.ts';
import type { ClientLabel } from '../labels/fill-places.ts';
import styles from './client-mark.module.css';

/** A head and shoulders. */
const FIGURE = 'M0-9a4.2 4.2 0 1 1 0 8.4 4.2 4.2 0 0 1 0-8.4ZM-8 9a8 8 0 0 1 16 0Z';
/** The height of `FIGURE` with a gap under it, in pixels. */
const FIGURE_HEIGHT = 20;

export function ClientMark({ request: { node, state, description }, place, sizes, tether }: ClientLabel): ReactNode {
  const { x, y, width, height, figure, count, lines } = place;
  const scale = sizes.figure / FIGURE_HEIGHT;
  return (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a part of a picture is not interactive.
    <g className={styles.request} role="img" aria-label={description} data-tip={description} data-state={state} data-asked={node}>
      {tether && <line className={styles.tether} x1={tether.from.x} y1={tether.from.y} x2={tether.to.x} y2={tether.to.y} />}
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
