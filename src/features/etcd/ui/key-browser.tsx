/** The keys of an opened store: a page of them at a chosen revision, with a prefix filter. */
import { useEffect, useState } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { NumberInput } from '#ui/controls/number-input.tsx';
import { useWords } from '#ui/feature-text.ts';
import { bytesOfText, type KeyPage, type KeyQuery, type ListedKey, listKeys, type RealStore } from '../core/index.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { bytesText, clipped, idText, printable } from '../view/index.ts';
import styles from './key-browser.module.css';
import { cancellable, type Problem, problemOf } from './reading.ts';
import { useProblemText } from './use-problem-text.ts';

const PAGE_SIZE = 100;
const VALUE_BYTES = 16_384;
const MAX_LEASES = 100;

interface KeyBrowserProps {
  readonly store: RealStore;
  /** Shown until the user enters another. */
  readonly revision: number;
}

export function KeyBrowser({ store, revision: given }: KeyBrowserProps) {
  const { storeFiles: words } = useWords(ETCD_WORDS);
  const problemText = useProblemText();
  const [prefix, setPrefix] = useState('');
  const [typed, setTyped] = useState<{ readonly revision: number; readonly insteadOf: number }>();
  const revision = typed?.insteadOf === given ? typed.revision : given;
  const isReadable = revision >= store.oldestRevision && revision <= store.revision;
  // The last key of each earlier page of one listing.
  const listing = `${revision} ${prefix}`;
  const [paging, setPaging] = useState({ listing, ends: [] as readonly string[] });
  const ends = paging.listing === listing ? paging.ends : [];
  const { page, problem, done } = useKeyPage(isReadable ? store : undefined, { revision, prefix: bytesOfText(prefix), after: ends.at(-1) });
  const last = page === undefined ? 0 : page.skipped + page.keys.length;
  return (
    <section className={styles.browser} aria-label={words.keys(revision)}>
      <div className={styles.controls} data-number-alerts>
        <label>
          {words.prefix}
          <input type="search" value={prefix} spellCheck={false} autoCapitalize="off" onChange={({ target }) => setPrefix(target.value)} />
        </label>
        <label>
          {words.revision}
          <NumberInput
            name={words.revision}
            range={{ least: store.oldestRevision, most: store.revision }}
            reason={store.oldestRevision > 1 ? words.compactedRevisions : undefined}
            value={revision}
            onChange={(chosen) => setTyped({ revision: chosen, insteadOf: given })}
          />
        </label>
      </div>
      {problem !== undefined && <p role="alert">{problemText(problem)}</p>}
      {isReadable && (
        <div className={styles.controls}>
          <h2>{words.keys(revision)}</h2>
          <span role="status">
            {page === undefined
              ? problem === undefined && words.searching
              : page.count === 0
                ? words.noKeys
                : words.shown(page.skipped + 1, last, page.count)}
          </span>
          {done !== undefined && <progress value={done} aria-label={words.searching} />}
          {page !== undefined && page.count > PAGE_SIZE && (
            <>
              <Button disabled={ends.length === 0} onClick={() => setPaging({ listing, ends: ends.slice(0, -1) })}>
                {words.previous}
              </Button>
              <Button disabled={last === page.count} onClick={() => setPaging({ listing, ends: [...ends, page.keys.at(-1)?.key ?? ''] })}>
                {words.next}
              </Button>
            </>
          )}
        </div>
      )}
      {page !== undefined && page.keys.length > 0 && <KeyTable keys={page.keys} />}
    </section>
  );
}

interface Reading {
  readonly page?: KeyPage;
  readonly problem?: Problem;
  /** From 0 to 1. */
  readonly done?: number;
}

/** Reads a page whenever the query changes, and cancels the read before it. */
function useKeyPage(store: RealStore | undefined, { revision, prefix, after }: Pick<KeyQuery, 'revision' | 'prefix' | 'after'>): Reading {
  const [reading, setReading] = useState<Reading>({});
  useEffect(() => {
    setReading({});
    if (store === undefined) return;
    const stop = new AbortController();
    const progress = cancellable(stop.signal, (done: number, total: number) => setReading({ done: done / total }));
    void listKeys(store, { revision, prefix, after, limit: PAGE_SIZE, valueBytes: VALUE_BYTES }, progress)
      .then(
        (page) => ({ page }),
        (error: unknown) => ({ problem: problemOf(error) }),
      )
      .then((result) => stop.signal.aborted || setReading(result));
    return () => stop.abort();
  }, [store, revision, prefix, after]);
  return reading;
}

function KeyTable({ keys }: { readonly keys: readonly ListedKey[] }) {
  const { columns } = useWords(ETCD_WORDS).storeFiles;
  const hasLeases = keys.some(({ lease }) => lease !== 0n);
  const headings = [columns.key, columns.value, columns.created, columns.modified, columns.version, ...(hasLeases ? [columns.lease] : [])];
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
    <div className={styles.table} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {headings.map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {keys.map((listed) => (
            <tr key={listed.key}>
              <th scope="row">
                <div>{printable(listed.key)}</div>
              </th>
              <td className={styles.value}>
                <div>
                  <Value listed={listed} />
                </div>
              </td>
              <td>{listed.createRevision}</td>
              <td>{listed.modRevision}</td>
              <td>{listed.version}</td>
              {hasLeases && <td>{listed.lease === 0n ? '' : idText(listed.lease)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** A long value is one line that can be expanded. */
function Value({ listed: { value, valueSize } }: { readonly listed: ListedKey }) {
  const { storeFiles: words } = useWords(ETCD_WORDS);
  const [isOpen, setOpen] = useState(false);
  const start = printable(value.slice(0, 256));
  if (value.length <= 256 && clipped(start) === start) return start || '""';
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <small>{bytesText(valueSize)}</small> {clipped(start)}
      </summary>
      {isOpen && printable(value)}
      {isOpen && valueSize > value.length && <small> {words.cut(bytesText(value.length), bytesText(valueSize))}</small>}
    </details>
  );
}

/** Labels and values, then the store's alarms and leases. */
export function StoreFacts({ store, facts }: { readonly store: RealStore; readonly facts: readonly (readonly [string, string])[] }) {
  const { storeFiles: words } = useWords(ETCD_WORDS);
  const alarms = store.alarms.map(({ alarm, memberId }) => `${alarm} ${idText(memberId)}`).join('\n');
  return (
    <div className={styles.facts}>
      {facts.length > 0 && <h2>{words.facts}</h2>}
      <dl>
        {[...facts, ...(alarms === '' ? [] : [[words.alarms, alarms]])].map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <h2>{words.leases(store.leases.length)}</h2>
      <ul>
        {store.leases.slice(0, MAX_LEASES).map(({ id, ttl }) => (
          <li key={id}>{words.lease(idText(id), ttl)}</li>
        ))}
        {store.leases.length > MAX_LEASES && <li>{words.moreLeases(store.leases.length - MAX_LEASES)}</li>}
      </ul>
    </div>
  );
}
