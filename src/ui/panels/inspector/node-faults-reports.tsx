/** A leader told by hand what its transport would tell it about a peer: that it is unreachable, or how its snapshot fared. */

import { useState } from 'react';
import type { Frame, NodeView } from '#sim';
import { CommandButton } from '../../actions/buttons.tsx';
import { useText } from '../../session-context.tsx';
import styles from './node-faults.module.css';

export function Reports({ leader, frame }: { readonly leader: NodeView; readonly frame: Frame }) {
  const text = useText();
  const words = text.faults.report;
  const peers = frame.nodes.filter(({ id }) => id !== leader.id);
  const waiting = leader.progress.find((peer) => peer.state === 'StateSnapshot')?.id;
  const [chosen, setChosen] = useState(0);
  const peer = peers.find(({ id }) => id === chosen)?.id ?? waiting ?? peers[0]?.id;
  if (peer === undefined) return null;
  const snapshot = (ok: boolean) => ({ type: 'report-snapshot', node: leader.id, peer, ok }) as const;
  return (
    <li className={styles.offer}>
      <div className={styles.says}>
        <strong>{words.title}</strong>
        <p className={styles.hint}>{words.means}</p>
      </div>
      <div className={styles.does}>
        <label className={styles.choice}>
          <span>{words.peer}</span>
          <select value={peer} onChange={(event) => setChosen(Number(event.target.value))}>
            {peers.map(({ id }) => (
              <option key={id} value={id}>
                {text.screen.node(id)}
              </option>
            ))}
          </select>
        </label>
        <CommandButton command={{ type: 'report-unreachable', node: leader.id, peer }}>{words.unreachable}</CommandButton>
        <CommandButton command={snapshot(false)}>{words.failed}</CommandButton>
        <CommandButton command={snapshot(true)}>{words.arrived}</CommandButton>
      </div>
    </li>
  );
}
