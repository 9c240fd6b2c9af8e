/** The client's requests in rows and in large clusters: each has a label near its node, and a short arrow to the node or back from it. */

import type { ReactNode } from 'react';
import { REQUEST, type RequestPlace, type Segment } from '#view/stage';
import { openTab } from '../../../tabs.ts';
import type { ClientRequest } from '../labels/use-client.ts';
import styles from './client-layer.module.css';

/** A head and shoulders. */
export const FIGURE = 'M0-9a4.2 4.2 0 1 1 0 8.4 4.2 4.2 0 0 1 0-8.4ZM-8 9a8 8 0 0 1 16 0Z';

export interface PlacedRequest {
  readonly request: ClientRequest;
  readonly place: RequestPlace;
}

export function RequestMark({ request: { node, state, arrow, wordings, description }, place }: PlacedRequest): ReactNode {
  const { lines = [], hasFigure = false } = wordings[place.wording] ?? {};
  const { x, y, width, height } = place;
  // The figure stands at the end that is away from the node.
  const side = place.arrow.to.x < x ? 1 : -1;
  const figure = hasFigure ? REQUEST.figure : 0;
  const middle = x - (side * figure) / 2;
  const { from, to } = place.arrow;
  return (
    // biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: a part of a picture is not interactive.
    <g className={styles.request} role="img" aria-label={description} data-tip={description} data-state={state} data-asked={node}>
      <g className={styles.arrow} data-arrow={arrow}>
        <path d={`M${from.x.toFixed(1)} ${from.y.toFixed(1)}L${to.x.toFixed(1)} ${to.y.toFixed(1)}`} />
        {arrow !== undefined && <Arrowhead {...(arrow === 'request' ? { from, to } : { from: to, to: from })} />}
      </g>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the key C and the Client menu open the client too. */}
      <g className={styles.tag} data-mark="client" data-state={state} onClick={() => openTab('client')}>
        {hasFigure && <path className={styles.figure} d={FIGURE} transform={`translate(${x + side * (width / 2 - 9)} ${y})`} />}
        <rect x={middle - (width - figure) / 2} y={y - height / 2} width={width - figure} height={height} rx={10} />
        {lines.map((line, row) => (
          <text key={line} x={middle} y={y + (row - (lines.length - 1) / 2) * REQUEST.line} dy="0.36em">
            {line}
          </text>
        ))}
      </g>
    </g>
  );
}

function Arrowhead({ from, to }: Segment): ReactNode {
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return (
    <path d="M1 0-8-4.5v9Z" stroke="none" transform={`translate(${to.x.toFixed(1)} ${to.y.toFixed(1)}) rotate(${degrees.toFixed(1)})`} />
  );
}
