/** The revisions that a store keeps, as a table, and what a read at one of them gives. */
import { Fragment, memo, type ReactNode, useEffect } from 'react';
import type { EntryId } from '#raft';
import { useBox } from '#ui/controls/use-box.ts';
import { useWords } from '#ui/feature-text.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { cellLabel, clipped, escapeControls, type StoreCell, type StoreScene } from '../view/index.ts';
import styles from './etcd.module.css';

interface RevisionsProps {
  readonly scene: StoreScene;
  readonly chosen: number;
  readonly onChoose: (revision: number, entry: EntryId | undefined) => void;
  /** Who is at that revision. */
  readonly thereAt?: (revision: number) => readonly string[];
  /** Returns what stands under a key's row. */
  readonly noteOf?: (row: StoreScene['rows'][number]) => ReactNode;
  /** The table's footer. */
  readonly children?: ReactNode;
}

/** Keys down, revisions to the right. */
export function Revisions({ scene, chosen, onChoose, thereAt = () => [], noteOf, children }: RevisionsProps) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const [box, { width }] = useBox();
  const newest = scene.columns.at(-1)?.revision;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the newest revision stands at the right end.
  useEffect(() => void box.current?.scrollTo({ left: box.current.scrollWidth }), [newest, width]);
  return (
    <div ref={box} className={styles.revisions}>
      <table>
        <thead>
          <tr>
            <td>{words.revisions}</td>
            {scene.columns.map(({ revision, entry, isCompacted }) => {
              const there = thereAt(revision);
              return (
                <th key={revision} scope="col" data-compacted={isCompacted} data-chosen={revision === chosen}>
                  <button
                    type="button"
                    data-low=""
                    aria-label={words.revision(revision)}
                    aria-pressed={revision === chosen}
                    onClick={() => onChoose(revision, entry)}
                  >
                    {revision}
                  </button>
                  <small title={there.length === 0 ? undefined : words.at(there.join(', '))}>{there.join(' ')}</small>
                </th>
              );
            })}
          </tr>
        </thead>
        <tbody>
          {scene.rows.map(({ key, cells }) => (
            <Fragment key={key}>
              <tr>
                <th scope="row" title={key}>
                  <span>{clipped(key)}</span>
                </th>
                {cells.map((cell, i) => {
                  const { revision = 0, entry } = scene.columns[i] ?? {};
                  return (
                    <Cell
                      key={revision}
                      name={key}
                      cell={cell}
                      revision={revision}
                      isChosen={revision === chosen}
                      onChoose={() => onChoose(revision, entry)}
                    />
                  );
                })}
                <td />
              </tr>
              {noteOf && (
                <tr className={styles.note}>
                  <td colSpan={cells.length + 2}>{noteOf({ key, cells })}</td>
                </tr>
              )}
            </Fragment>
          ))}
        </tbody>
        {children}
      </table>
    </div>
  );
}

interface CellProps {
  readonly name: string;
  readonly cell: StoreCell;
  readonly revision: number;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

const Cell = memo(
  function Cell({ name, cell: { kind, value, isGone }, revision, isChosen, onChoose }: CellProps) {
    const { etcd: words } = useWords(ETCD_WORDS);
    if (kind === 'none' || kind === 'alive')
      return (
        <td data-kind={kind} data-chosen={isChosen}>
          {kind === 'alive' && <div />}
        </td>
      );
    const says = kind === 'put' ? words.wrote(name, clipped(value), revision) : words.deleted(name, revision);
    const label = isGone ? `${says} (${words.forgotten})` : says;
    return (
      <td data-kind={kind} data-gone={isGone} data-chosen={isChosen}>
        <button type="button" data-low="" tabIndex={-1} title={label} aria-label={label} onClick={onChoose}>
          {kind === 'put' ? cellLabel(value) : '×'}
        </button>
      </td>
    );
  },
  (a, b) => a.cell.kind === b.cell.kind && a.cell.value === b.cell.value && a.cell.isGone === b.cell.isGone && a.isChosen === b.isChosen,
);

interface ReadProps {
  readonly revision: number;
  readonly isRefused: boolean;
  /** The revision is the one in the title above, and needs no mention. */
  readonly isCurrent?: boolean;
  readonly table: readonly (readonly [string, string])[];
}

/** Keys that are told in one line. */
const MOST_READ = 12;

export function Read({ revision, isRefused, isCurrent = false, table }: ReadProps) {
  const { etcd: words } = useWords(ETCD_WORDS);
  if (isRefused) return <p className={styles.read}>{words.refused(revision)}</p>;
  const pairs = table.slice(0, MOST_READ).map(([key, value]) => `${escapeControls(key)} = ${shortValue(value) || '""'}`);
  return (
    <p className={styles.read}>
      {!isCurrent && words.reads(revision)}{' '}
      <code>{pairs.length === 0 ? words.empty : pairs.join(', ') + (table.length > MOST_READ ? ', …' : '')}</code>
    </p>
  );
}

/** Characters of a value in the list of keys and values. */
const VALUE_LENGTH = 24;

function shortValue(value: string): string {
  return clipped(escapeControls(value.slice(0, VALUE_LENGTH + 1)), VALUE_LENGTH);
}
