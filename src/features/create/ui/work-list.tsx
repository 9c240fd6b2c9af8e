/** The author's work in this browser. A deleted item keeps its place in the list, with a button that restores it. */
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import type { AuthoredItem } from '#ui/feature.ts';
import { useWords } from '#ui/feature-text.ts';
import { deleteWork, useDeletions, useUndoKeys } from '#ui/kit/editing.ts';
import { useAuthoredWork } from '#ui/kit/stored-work.ts';
import { CREATE_WORDS } from '../text/index.ts';
import styles from './create.module.css';
import { ICONS } from './icons.ts';

type Row = AuthoredItem & { readonly undo?: () => void };

/** The rows of deleted items, by the name of their deletion. */
const deletedRows = new Map<string, AuthoredItem & { readonly position: number }>();

function deleteRow(item: AuthoredItem, position: number): void {
  const name = `row ${deletedRows.size}`;
  deletedRows.set(name, { ...item, position });
  deleteWork(name, item.remove);
}

export function WorkList(): ReactNode {
  const { create, storedWork } = useWords(CREATE_WORDS);
  const { drafts: words } = create;
  const { editing } = storedWork;
  const deleted = useDeletions().flatMap(({ name, undo }) => {
    const row = deletedRows.get(name);
    return row === undefined ? [] : [{ ...row, undo }];
  });
  useUndoKeys({ undo: deleted.at(-1)?.undo, redo: undefined });
  const rows: Row[] = [...useAuthoredWork()];
  for (const row of deleted.toSorted((a, b) => a.position - b.position)) rows.splice(row.position, 0, row);
  if (rows.length === 0) return null;
  return (
    <>
      <h2>{words.title}</h2>
      <ul className={styles.cards} aria-label={words.title}>
        {rows.map((row, position) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the button keeps the focus when its row is deleted or restored.
          <li key={position} className={styles.offer} data-deleted={row.undo !== undefined}>
            {row.undo === undefined ? (
              <button type="button" onClick={row.open}>
                <strong>{row.title}</strong>
                <small>
                  {words.kinds[row.kind]} · {row.isSaved ? row.detail : words.unsaved}
                </small>
              </button>
            ) : (
              <p role="status">
                {editing.deleted(row.title)}
                <small>{editing.undeleteUntil}</small>
              </p>
            )}
            {row.undo === undefined ? (
              <Button kind="icon" label={words.remove(row.title)} onClick={({ detail }) => detail < 2 && deleteRow(row, position)}>
                <Icon path={ICONS.remove} size={16} />
              </Button>
            ) : (
              <Button onClick={({ detail }) => detail < 2 && row.undo?.()}>{editing.undelete}</Button>
            )}
          </li>
        ))}
      </ul>
    </>
  );
}
