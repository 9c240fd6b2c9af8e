/** The client: its plate, the nodes that it has tried, and its requests and responses. It is shown while it waits for a response. */

import { useCallback } from 'react';
import { commandText } from '#view/log';
import type { ClientLeg, LinkCurve, StageLayout } from '#view/stage';
import { DISC, extentOf, placeOf } from '#view/stage';
import type { FirstPageCatalogue } from '#view/text';
import { openTab } from '../../tabs.ts';
import { useClientRoute } from '../labels/client-route.ts';
import type { Annotated } from '../labels/use-annotations.ts';
import styles from './client-layer.module.css';
import flightStyles from './flight-mark.module.css';
import { degreesOf } from './flight-shape.ts';
import { Pill, Sign } from './message-body.tsx';
import type { Register } from './use-traffic.ts';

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

export function ClientPlate({ annotated: { places, client: wordings } }: Pick<ClientLayerProps, 'annotated'>) {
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

export function callWords(text: FirstPageCatalogue, { call, isAnswer }: ClientLeg): string {
  const { ok, no } = text.stage.says;
  return isAnswer ? (call.result?.ok === true ? ok : no) : commandText(text, call.op);
}

interface CallMarkProps {
  readonly tripKey: string;
  readonly leg: ClientLeg;
  /** Undefined if it is always a sign. */
  readonly words: string | undefined;
  readonly curve: LinkCurve;
  readonly register: Register;
}

export function CallMark({ tripKey, leg, words, curve, register }: CallMarkProps) {
  const connect = useCallback((element: SVGGElement | null) => register(tripKey, element), [register, tripKey]);
  const shape = leg.isAnswer ? 'reply' : 'request';
  const degrees = degreesOf(curve);
  return (
    <g ref={connect} className={flightStyles.flight} opacity="0" data-kind="call" data-mark={`call ${leg.call.call}`}>
      <g className={flightStyles.sign}>
        <Sign shape={shape} degrees={degrees} />
      </g>
      {words !== undefined && (
        <g className={flightStyles.label}>
          <Pill words={words} shape={shape} isBackwards={Math.abs(degrees) > 90} />
        </g>
      )}
    </g>
  );
}
