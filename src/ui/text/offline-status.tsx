/** The state of the offline copy in words: a line for Help, and the notices of the stage. */
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { type OfflineStatus, offlineStore } from '#session';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useText } from '../session-context.tsx';
import styles from './notice-bar.module.css';

export function OfflineLine() {
  const status = useStore(offlineStore, (state) => state.status);
  if (status === undefined) return null;
  return (
    <p className={styles.offline} aria-live="polite" data-offline={status.type}>
      <StatusText status={status} />
    </p>
  );
}

export function FailureBar({ status }: { readonly status: OfflineStatus }) {
  return (
    <Bar closeLabel={useText().screen.dismiss}>
      <p>
        <StatusText status={status} />
      </p>
    </Bar>
  );
}

export function UpdateBar({ onLoad }: { readonly onLoad: () => void }) {
  const { offline } = useText();
  return (
    <Bar closeLabel={offline.later}>
      <p>
        <strong>{offline.updateReady}</strong> {offline.updateWayOn}
      </p>
      <Button onClick={onLoad}>{offline.loadUpdate}</Button>
    </Bar>
  );
}

function StatusText({ status }: { readonly status: OfflineStatus }) {
  const { offline } = useText();
  const sentences = (): readonly [string, string?] => {
    switch (status.type) {
      case 'saving':
      case 'ready':
        return [offline[status.type]];
      case 'insecure':
      case 'refused':
        return [offline.notReady, offline.causes[status.type]];
      case 'failed': {
        const { problem, hasOlderCopy } = status;
        const cause = problem.cause === 'host' ? offline.hostCause(problem.file) : offline.causes[problem.cause];
        return [hasOlderCopy ? offline.olderOnly : offline.notReady, cause];
      }
    }
  };
  const [state, cause] = sentences();
  return (
    <>
      <strong>{state}</strong> {cause}
    </>
  );
}

function Bar({ closeLabel, children }: { readonly closeLabel: string; readonly children: ReactNode }) {
  const [isClosed, setClosed] = useState(false);
  if (isClosed) return null;
  return (
    <div className={styles.bar} role="status">
      <div className={styles.words}>{children}</div>
      <Button kind="icon" label={closeLabel} onClick={() => setClosed(true)}>
        <Icon name="close" size={16} />
      </Button>
    </div>
  );
}
