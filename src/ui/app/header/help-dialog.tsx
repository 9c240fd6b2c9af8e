/** The Help dialog: an introduction, a link to the manual, the keyboard map, and the version. */
import type { ReactNode } from 'react';
import { ChangeKeys, Key } from '../../actions/keys/change-keys.tsx';
import { setSingleKeys, useSingleKeys } from '../../actions/keys/single-keys.ts';
import { type ActionId, SHORTCUT_GROUPS, SHORTCUTS } from '../../actions/shortcuts.ts';
import styles from '../../controls/dialog.module.css';
import { Dialog } from '../../controls/dialog.tsx';
import { ManualLink } from '../../controls/manual-link.tsx';
import { OfflineLine } from '../../controls/notices/offline-status.tsx';
import { releaseName } from '../../controls/notices/release-name.ts';
import { useText } from '../../session-context.tsx';
import { EntryPoints } from './entry-points.tsx';

export function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const { keys, top } = useText();
  const { help } = top;
  return (
    <Dialog title={`${help.title} · ${keys.title}`} onClose={onClose}>
      <p className={styles.note}>
        {help.whatText} <ManualLink>{help.manual}</ManualLink>
      </p>
      <h3>{keys.title}</h3>
      <p className={styles.note}>{keys.note}</p>
      <ChangeKeys />
      <div className={styles.groups}>
        {Object.entries(SHORTCUT_GROUPS).map(([group, actions]) => (
          <section key={group}>
            <h4>{keys.groups[group as keyof typeof SHORTCUT_GROUPS]}</h4>
            <dl>
              {Object.keys(actions).map((id) => (
                <ShortcutRows key={id} id={id as ActionId} />
              ))}
            </dl>
          </section>
        ))}
      </div>
      <SingleKeys />
      <h3>{help.also}</h3>
      <p className={styles.ways}>
        <EntryPoints onOpen={onClose} />
      </p>
      <OfflineLine />
      <p className={styles.note}>{releaseName()}</p>
    </Dialog>
  );
}

function ShortcutRows({ id }: { readonly id: ActionId }) {
  const text = useText();
  const { keys } = text;
  if (id !== 'node') return <Row keys={<Key act={id} />} label={SHORTCUTS[id].label(text)} />;
  return (
    <>
      <Row keys={<kbd>1 – 9</kbd>} label={keys.selectNode} />
      <Row keys={<kbd>{keys.arrows}</kbd>} label={keys.moveBetweenNodes} />
    </>
  );
}

function Row({ keys, label }: { readonly keys: ReactNode; readonly label: string }) {
  return (
    <div className={styles.row}>
      <dt>{keys}</dt>
      <dd>{label}</dd>
    </div>
  );
}

function SingleKeys() {
  const { keys } = useText();
  const on = useSingleKeys();
  return (
    <label className={styles.choice}>
      <input type="checkbox" checked={on} onChange={(event) => setSingleKeys(event.target.checked)} />
      <span>
        {keys.singleKeys} <small>{keys.singleKeysMeans}</small>
      </span>
    </label>
  );
}
