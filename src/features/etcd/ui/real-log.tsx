/** The log of a real etcd: its entries, and the store with one of them in it. */

import { useMemo } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { type RealRun, type Step, textOfBytes } from '../core/index.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { askedText, clipped, listedAround, storeAfter } from '../view/index.ts';
import styles from './etcd.module.css';
import { Read, Revisions } from './revisions.tsx';

interface EntriesProps {
  readonly steps: readonly Step[];
  readonly place: number;
  readonly onChoose: (place: number) => void;
}

/** Those around the one that is shown. */
export function Entries({ steps, place, onChoose }: EntriesProps) {
  const { realLog: words } = useWords(ETCD_WORDS);
  const index = steps[place]?.index ?? 0;
  return (
    <table className={styles.entries} aria-label={words.entries}>
      <thead>
        <tr>
          <th scope="col">{words.entry}</th>
          <th scope="col">{words.term}</th>
          <th scope="col">{words.asks}</th>
        </tr>
      </thead>
      <tbody>
        {listedAround(steps, place).map((step) => (
          <tr key={step.index} aria-current={step.index === index ? 'step' : undefined}>
            <td>{step.index}</td>
            <td>{step.term}</td>
            <td>
              <button type="button" tabIndex={-1} onClick={() => onChoose(place + step.index - index)}>
                {askedText(words, step)}
              </button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Keys that are told of one entry. */
const MOST_TOLD = 8;

interface EffectProps {
  readonly step: Step;
  /** The entry was applied to a known store. */
  readonly isKnown: boolean;
  readonly isCommitted: boolean;
}

/** What the entry did. */
export function Effect({ step: { changes, refused }, isKnown, isCommitted }: EffectProps) {
  const { etcd, realLog: words } = useWords(ETCD_WORDS);
  const told = changes.slice(0, MOST_TOLD).map(({ main, sub, isDeletion, kv }) => {
    const key = clipped(textOfBytes(kv.key));
    return <li key={sub}>{isDeletion ? etcd.deleted(key, main) : etcd.wrote(key, clipped(textOfBytes(kv.value)), main)}</li>;
  });
  return (
    <ul className={styles.effect} aria-live="polite">
      {told}
      {changes.length > MOST_TOLD && <li>{etcd.moreKeys(changes.length - MOST_TOLD)}</li>}
      {refused !== undefined && <li>{words.refused(refused.text)}</li>}
      {isKnown && refused === undefined && changes.length === 0 && <li>{words.noChange}</li>}
      {!isCommitted && <li>{words.uncommitted}</li>}
    </ul>
  );
}

interface StoreAfterProps {
  readonly log: RealRun;
  readonly step: Step;
  readonly onChoose: (index: number) => void;
}

export function StoreAfter({ log, step, onChoose }: StoreAfterProps) {
  const { etcd, realLog: words } = useWords(ETCD_WORDS);
  const { index, revision } = step;
  const { scene, table } = useMemo(() => storeAfter(log, step), [log, step]);
  return (
    <>
      <h2>{words.store(index, revision)}</h2>
      {scene.rows.length === 0 ? (
        <p className={styles.hint}>{etcd.noKeys}</p>
      ) : (
        <>
          <Revisions scene={scene} chosen={revision} onChoose={(_, entry) => entry !== undefined && onChoose(entry.index)} />
          <Read revision={revision} isRefused={false} table={table} />
          {scene.olderRevisions > 0 && <p className={styles.hint}>{etcd.older(scene.olderRevisions)}</p>}
          {scene.moreKeys > 0 && <p className={styles.hint}>{etcd.moreKeys(scene.moreKeys)}</p>}
        </>
      )}
    </>
  );
}
