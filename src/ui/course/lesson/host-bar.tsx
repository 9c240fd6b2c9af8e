/** Says for whom a lesson is open, such as an assignment or a preview, and leads back there. */
import type { ReactNode } from 'react';
import { Button } from '../../controls/button.tsx';
import { UnsavedWarning } from '../../files/editing/unsaved-warning.tsx';
import type { OpenLesson } from '../../state/open-lesson.ts';
import styles from './lesson.module.css';

/** `isAtEnd`: the end of a lesson has the way back among its own buttons. */
export function HostBar({ of: { host }, isAtEnd = false }: { readonly of: OpenLesson; readonly isAtEnd?: boolean }): ReactNode {
  if (host?.label === undefined) return null;
  return (
    <div className={styles.host} data-part="host">
      <p>
        {host.label}
        {(host.onAnswer ?? host.onSolved) !== undefined && <UnsavedWarning />}
      </p>
      {host.closing !== undefined && !isAtEnd && (
        <Button data-low="" onClick={host.closing.onClick}>
          {host.closing.label}
        </Button>
      )}
    </div>
  );
}
