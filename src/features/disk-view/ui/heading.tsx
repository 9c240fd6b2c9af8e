/** The title of the Disk view, where the bytes are stored, and the faults in force. */
import type { ReactNode } from 'react';
import type { NodeView } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { NodeChooser } from '#ui/kit/ring.ts';
import { useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { openTab } from '#ui/tabs.ts';
import { type MachineState, machineFaultsOf, needsDownNode } from '#view/faults';
import { failureText } from '#view/step';
import { DISK_VIEW } from '../about.ts';
import { DISK_WORDS } from '../text/index.ts';
import styles from './disk.module.css';

export function Heading({ node }: { readonly node: NodeView }): ReactNode {
  const { id, faults, failure } = node;
  const session = useSession();
  const text = useWords(DISK_WORDS);
  const words = text.diskView;
  const setup = useSetup();
  const storage = useSessionState(({ storage, cursor, head }) => (storage === 'indexeddb' && cursor < head ? 'past' : storage));
  const hasFailed = failure?.code === 'disk-full' || failure?.code === 'flush-failed';
  const explained: Partial<Record<MachineState, string>> = {
    lying: words.faults.lying,
    'fail-flush': words.faults.failing,
    full: words.faults.full,
    slow: words.faults.slow(text.screen.millis(faults.flushLatency)),
  };
  // A fault of a disk at rest shows in the records themselves.
  const warnings = machineFaultsOf(node, setup)
    .filter(({ row }) => row.look === 'disk' && !needsDownNode(row))
    .map(({ state }) => explained[state] ?? text.trouble.word[state]);
  const warning = hasFailed ? failureText(text, failure) : warnings.toReversed().join(' · ');
  const openFaults = (): void => {
    session.pause();
    openTab(DISK_VIEW.id);
  };
  return (
    <div className={styles.heading}>
      <h3>
        {words.title(id)} <span className={styles.order}>{words.order}</span>
      </h3>
      <span className={styles.controls} data-needs-page="" data-paper="no">
        {words.storage[storage]}
        <NodeChooser node={id} />
        <Button data-low="" data-tool={DISK_VIEW.id} onClick={openFaults}>
          {DISK_VIEW.title[text.language]}
        </Button>
      </span>
      {warning !== '' && <p className={styles.warning}>{warning}</p>}
    </div>
  );
}
