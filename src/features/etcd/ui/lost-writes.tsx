/** Says where a recovered cluster's data came from, and lists the acknowledged writes that it lacks. */
import { useWords } from '#ui/feature-text.ts';
import { textOfBytes } from '../core/index.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { clipped, type Recovery } from '../view/index.ts';
import styles from './etcd.module.css';

/** The most changes that are listed. */
const MOST = 20;

export function LostWrites({ recovery: { by, revision, lost } }: { readonly recovery: Recovery }) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const changes = lost.flatMap((write) => write.changes);
  return (
    <div className={`${styles.alarm} ${styles.lost}`} role="note" aria-label={words.recovery}>
      <p>
        {words.recovered[by](revision)}
        <br />
        <b>{words.lost(lost.length)}</b>
      </p>
      {changes.length > 0 && (
        <>
          <ul>
            {changes.slice(0, MOST).map(({ main, sub, isDeletion, kv }) => {
              const key = clipped(textOfBytes(kv.key));
              return (
                <li key={`${main}.${sub}`}>
                  {isDeletion ? words.deleted(key, main) : words.wrote(key, clipped(textOfBytes(kv.value)), main)}
                </li>
              );
            })}
            {changes.length > MOST && <li>{words.moreLost(changes.length - MOST)}</li>}
          </ul>
          <p className={styles.hint}>{words.lostMeans}</p>
        </>
      )}
    </div>
  );
}
