/** How heartbeats of all regions travel, and the packets and messages that this makes. */

import { useMemo } from 'react';
import type { Frame, HeartbeatWay } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { giveCommand } from '#ui/kit/run.ts';
import { useSession, useSetup } from '#ui/session-context.tsx';
import { REGIONS_WORDS } from '../text/index.ts';
import { sentByAll } from '../view/index.ts';
import styles from './regions.module.css';
import { useTraffic } from './use-traffic.ts';

export function Heartbeats({ frame }: { readonly frame: Frame }) {
  const session = useSession();
  const { regions: words } = useWords(REGIONS_WORDS);
  const traffic = useTraffic(frame);
  const { heartbeats } = useSetup();
  const { way, packets, messages } = useMemo(() => sentByAll(traffic, frame, heartbeats), [traffic, frame, heartbeats]);
  const { support } = frame;
  const choose = (chosen: string) => void giveCommand(session, { type: 'heartbeats', way: chosen as HeartbeatWay });
  return (
    <section className={styles.shared} aria-label={words.heartbeats}>
      <h3>
        <label>
          {words.travel}{' '}
          <select value={way} onChange={({ currentTarget: { value } }) => choose(value)}>
            {Object.entries(words.ways).map(([each, [name]]) => (
              <option key={each} value={each}>
                {name}
              </option>
            ))}
          </select>
        </label>
      </h3>
      <p>{words.allPackets(packets, messages)}</p>
      <p className={styles.hint}>{words.ways[way][1]}</p>
      {support !== undefined && (
        <p className={styles.hint}>
          {words.support(support.sent.length)} {support.ended.map(([by, of]) => words.supportEnded(by, of)).join(' ')}
        </p>
      )}
    </section>
  );
}
