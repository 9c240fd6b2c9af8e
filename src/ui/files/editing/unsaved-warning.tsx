/** Warns while the browser cannot save work. */
import type { ReactNode } from 'react';
import { useWorkStore } from '#page/work/store.ts';
import { useText } from '../../session-context.tsx';
import styles from './editing.module.css';

export function UnsavedWarning(): ReactNode {
  const { unsaved } = useText().storedWork;
  if (useWorkStore().unsavedKeys().length === 0) return null;
  return (
    <span role="alert" className={styles.warning}>
      {unsaved}
    </span>
  );
}
