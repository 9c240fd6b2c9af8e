/** The label that stands for the messages without room of their own. It opens the list of all messages in flight. */
import type { ReactNode } from 'react';
import { type Overflow, textWidth } from '#view/stage';
import { useText } from '../../../session-context.tsx';
import { openTab } from '../../../tabs.ts';
import styles from './flight-mark.module.css';

export function MessageCount({ count, areAllWaiting, place }: Overflow): ReactNode {
  const { ring } = useText();
  if (place === undefined) return null;
  const { x, y, width, height } = place;
  const words = areAllWaiting ? ring.moreWaiting(count) : ring.moreInFlight(count);
  return (
    // biome-ignore lint/a11y/useSemanticElements: there is no button element in SVG.
    <g
      className={styles.count}
      transform={`translate(${x} ${y})`}
      role="button"
      tabIndex={0}
      aria-label={ring.moreName(count, areAllWaiting)}
      data-counted={count}
      onClick={() => openTab('network')}
      onKeyDown={(event) => event.key === 'Enter' && openTab('network')}
    >
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
      <text dy="0.36em">{textWidth(words, 12) <= width ? words : `+${count}`}</text>
    </g>
  );
}
