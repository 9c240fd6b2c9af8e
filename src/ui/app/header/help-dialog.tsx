/** The Help dialog: an introduction, a link to the manual, first things to try, and the keyboard map. */
import type { ReactNode } from 'react';
import { leaderOf } from '#sim';
import { isEnabled, runAction } from '../../actions/action.ts';
import { useActionContext } from '../../actions/context.ts';
import { ChangeKeys, Key } from '../../actions/keys/change-keys.tsx';
import { setSingleKeys, useSingleKeys } from '../../actions/keys/single-keys.ts';
import { type ActionId, SHORTCUT_GROUPS, SHORTCUTS } from '../../actions/shortcuts.ts';
import { Button } from '../../controls/button.tsx';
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
      <h3>{help.what}</h3>
      <p className={styles.note}>{help.whatText}</p>
      <ManualLink>{help.manual}</ManualLink>
      <OfflineLine />
      <p className={styles.note}>{releaseName()}</p>
      <h3>{help.tryThis}</h3>
      <TryThis onDone={onClose} />
      <p className={styles.ways}>
        <EntryPoints onOpen={onClose} />
      </p>
      <h3>{keys.title}</h3>
      <p className={styles.note}>{keys.note}</p>
      <SingleKeys />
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
    </Dialog>
  );
}

function TryThis({ onDone }: { readonly onDone: () => void }) {
  const { help } = useText().top;
  const context = useActionContext();
  const leader = leaderOf(context.frame)?.id;
  const suggestions = [
    [help.write, SHORTCUTS.client, context],
    [help.crash, SHORTCUTS.crash, { ...context, node: leader }],
    [help.partition, SHORTCUTS.lasso, context],
    [help.scenarios, SHORTCUTS.scenarios, context],
  ] as const;
  return (
    <div className={styles.ways}>
      {suggestions.map(([label, action, target]) => (
        <Button
          key={label}
          disabled={!isEnabled(action, target)}
          onClick={() => {
            onDone();
            runAction(action, target);
          }}
        >
          {label}
        </Button>
      ))}
    </div>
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
