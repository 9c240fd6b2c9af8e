/** The client: a plate with the state of its requests, and lines to the nodes that it has tried. */

import type { StageLayout } from '#view/stage';
import { DISC, extentOf, placeOf } from '#view/stage';
import { openTab } from '../../tabs.ts';
import { useClientRoute } from '../labels/client-route.ts';
import type { Annotated } from '../labels/use-annotations.ts';
import styles from './client-layer.module.css';

/** A head and shoulders. */
const ICON = 'M0-6a2.8 2.8 0 1 1 0 5.6 2.8 2.8 0 0 1 0-5.6ZM-5 6a5 5 0 0 1 10 0Z';

interface ClientLayerProps {
  readonly layout: StageLayout;
  readonly annotated: Annotated;
}

/** The lines from the client to the nodes that it has tried. They are drawn under the nodes. */
export function ClientLines({ layout, annotated: { places } }: ClientLayerProps) {
  const route = useClientRoute();
  const { client } = places;
  if (client === undefined) return null;
  return route?.attempts.map(({ node, hasFailed }) => {
    const { x, y } = placeOf(layout, node);
    const part = 1 - extentOf(layout, node) / Math.hypot(x - client.x, y - client.y);
    const d = `M${client.x} ${client.y}l${((x - client.x) * part).toFixed(1)} ${((y - client.y) * part).toFixed(1)}`;
    return <path key={node} className={styles.line} d={d} data-failed={hasFailed} />;
  });
}

export function ClientPlate({ annotated: { places, client: wordings, clientState } }: Pick<ClientLayerProps, 'annotated'>) {
  const route = useClientRoute();
  if (places.client === undefined) return null;
  const { x, y, width, height, wording } = places.client;
  const name = wordings[wording] ?? '';
  return (
    <g {...(route && { role: 'img', 'aria-label': route.description, 'data-tip': route.description })}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the key C and the Tools menu open the client too. */}
      <g
        className={styles.client}
        transform={`translate(${x} ${y})`}
        data-mark={route ? undefined : 'client'}
        data-state={clientState}
        onClick={() => openTab('client')}
      >
        <rect className={styles.plate} x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
        {name === '' ? (
          <path className={styles.icon} d={ICON} />
        ) : (
          <text className={styles.name} dy="0.36em">
            {name}
          </text>
        )}
      </g>
      {route?.attempts.map(({ node, number, hasFailed }, i) => {
        const at = places.attempts[i];
        return (
          at && (
            <g key={node} transform={`translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`}>
              <circle className={styles.attempt} r={DISC / 2} data-failed={hasFailed} />
              <text className={styles.digit} dy="0.36em">
                {hasFailed ? '✗' : number}
              </text>
            </g>
          )
        );
      })}
    </g>
  );
}
