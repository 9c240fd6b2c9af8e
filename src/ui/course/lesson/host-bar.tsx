/** Says for whom a lesson is open, such as an assignment or a preview, and leads back there. */
import type { ReactNode } from 'react';
import { useRoute } from '#page/route.ts';
import { Button } from '../../controls/button.tsx';
import { lazy } from '../../controls/loading/lazy.ts';
import { UnsavedWarning } from '../../files/editing/unsaved-warning.tsx';
import type { OpenLesson } from '../../state/open-lesson.ts';
import { deckPlaceOf } from '../slides/deck.ts';
import styles from './lesson.module.css';

const PartRules = lazy(async () => (await import('../slides/rule-menu.tsx')).PartRules);

/** `isAtEnd`: the end of a lesson has the way back among its own buttons. */
export function HostBar({ of: { host }, isAtEnd = false }: { readonly of: OpenLesson; readonly isAtEnd?: boolean }): ReactNode {
  const place = deckPlaceOf(useRoute());
  if (host?.label === undefined) return null;
  return (
    <div className={styles.host} data-part="host">
      <p>
        {host.label}
        {(host.onAnswer ?? host.onSolved) !== undefined && <UnsavedWarning />}
      </p>
      {place !== undefined && isAtEnd && <PartRules {...place} />}
      {host.closing !== undefined && !isAtEnd && (
        <Button data-low="" onClick={host.closing.onClick}>
          {host.closing.label}
        </Button>
      )}
    </div>
  );
}
