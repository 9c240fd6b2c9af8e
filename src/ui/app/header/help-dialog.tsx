/** The Help dialog: an introduction, a link to the manual, the keyboard map, and the version. */
import type { ReactNode } from 'react';
import { isEmbedded } from '#page/address.ts';
import { useRoute } from '#page/route.ts';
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
import { useIsTouchScreen } from '../../state/layout.ts';
import { useStageScene } from '../../state/stage-scene.ts';
import { openTab } from '../../tabs.ts';
import { screenNamed } from '../screens/screen-list.ts';
import { EntryPoints } from './entry-points.tsx';

export function HelpDialog({ onClose }: { readonly onClose: () => void }) {
  const { keys, top } = useText();
  const { help } = top;
  // A touch screen seldom has a keyboard, so the buttons come before the keys there.
  const isTouchScreen = useIsTouchScreen();
  const features = (
    <>
      <h3>{help.also}</h3>
      <p className={styles.ways}>
        <EntryPoints onOpen={onClose} />
      </p>
    </>
  );
  return (
    <Dialog title={`${help.title} · ${keys.title}`} onClose={onClose}>
      <p className={styles.note}>
        {help.whatText} <ManualLink>{help.manual}</ManualLink>
      </p>
      <LegendButton onOpen={onClose} />
      {isTouchScreen && features}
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
      {!isTouchScreen && features}
      <OfflineLine />
      <p className={styles.note}>{releaseName()}</p>
    </Dialog>
  );
}

/** Opens the Legend, where the stage and its panels have the screen to themselves. */
function LegendButton({ onOpen }: { readonly onOpen: () => void }): ReactNode {
  const { help } = useText().top;
  const { showsRun, place } = screenNamed(useRoute().screen);
  const isDeciding = useStageScene((scene) => scene.isDeciding);
  if (!showsRun || place !== undefined || isDeciding || isEmbedded()) return null;
  const open = (): void => {
    onOpen();
    openTab('legend');
  };
  return <Button onClick={open}>{help.legend}</Button>;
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
