/** The author's work in this browser. A deleted item keeps its place in the list, with a button that restores it. */
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import type { AuthoredItem } from '#ui/feature.ts';
import { useWords } from '#ui/feature-text.ts';
import { deleteWork, useDeletions, useUndoKeys } from '#ui/kit/editing.ts';
import { Card, Cards, Section } from '#ui/kit/pages.ts';
import { useAuthoredWork } from '#ui/kit/stored-work.ts';
import { CREATE_WORDS } from '../text/index.ts';
import { ICONS } from './icons.ts';
import styles from './teach.module.css';

type Row = AuthoredItem & { readonly undo?: () => void };

/** The rows of deleted items, by the name of their deletion. */
const deletedRows = new Map<string, AuthoredItem & { readonly position: number }>();

function deleteRow(item: AuthoredItem, position: number): void {
  const name = `row ${deletedRows.size}`;
  deletedRows.set(name, { ...item, position });
  deleteWork(name, item.remove);
}

export function WorkList(): ReactNode {
  const { drafts: words } = useWords(CREATE_WORDS).create;
  const deleted = useDeletions().flatMap(({ name, undo }) => {
    const row = deletedRows.get(name);
    return row === undefined ? [] : [{ ...row, undo }];
  });
  useUndoKeys({ undo: deleted.at(-1)?.undo, redo: undefined });
  const rows: Row[] = [...useAuthoredWork()];
  for (const row of deleted.toSorted((a, b) => a.position - b.position)) rows.splice(row.position, 0, row);
  if (rows.length === 0) return null;
  return (
    <Section title={words.title}>
      <Cards aria-label={words.title}>
        {rows.map((row, position) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the button keeps the focus when its card is deleted or restored.
          <WorkCard key={position} row={row} position={position} />
        ))}
      </Cards>
    </Section>
  );
}

function WorkCard({ row, position }: { readonly row: Row; readonly position: number }): ReactNode {
  const { create, storedWork } = useWords(CREATE_WORDS);
  const { drafts: words } = create;
  const { editing } = storedWork;
  const { title, undo } = row;
  if (undo !== undefined) {
    return (
      <Card className={styles.work} data-deleted title={<span role="status">{editing.deleted(title)}</span>} text={editing.undeleteUntil}>
        <Button className={styles.remove} onClick={({ detail }) => detail < 2 && undo()}>
          {editing.undelete}
        </Button>
      </Card>
    );
  }
  const about = `${words.kinds[row.kind]} · ${row.isSaved ? row.detail : words.unsaved}`;
  return (
    <Card className={styles.work} data-deleted={false} title={title} text={about} onOpen={row.open}>
      <Button
        kind="icon"
        className={styles.remove}
        label={words.remove(title)}
        onClick={({ detail }) => detail < 2 && deleteRow(row, position)}
      >
        <Icon path={ICONS.remove} size={16} />
      </Button>
    </Card>
  );
}
