/** The Help dialog: an introduction, a link to the manual, first things to try, and the keyboard map. */
import type { Session } from '#session';
import { leaderOf } from '#sim';
import { Button } from '../controls/button.tsx';
import styles from '../controls/dialog.module.css';
import { Dialog } from '../controls/dialog.tsx';
import { ManualLink } from '../controls/manual-link.tsx';
import { ACTS } from '../keys/acts.ts';
import { ChangeKeys, Key } from '../keys/change-keys.tsx';
import { KEYBOARD_MAP, type MapRow } from '../keys/keyboard-map.ts';
import { setSingleKeys, useSingleKeys } from '../keys/single-keys.ts';
import { useFrame, useSession, useText } from '../session-context.tsx';
import { openDialog } from '../state/page-dialogs.ts';
import { OfflineLine } from '../text/offline-status.tsx';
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
      <h3>{help.tryThis}</h3>
      <TryThis onDone={onClose} />
      <p>
        <EntryPoints kind="plain" onOpen={onClose} />
      </p>
      <h3>{keys.title}</h3>
      <p className={styles.note}>{keys.note}</p>
      <SingleKeys />
      <ChangeKeys />
      <div className={styles.groups}>
        {KEYBOARD_MAP.map(({ group, rows }) => (
          <section key={group}>
            <h4>{keys.groups[group]}</h4>
            <dl>
              {rows.map((row) => (
                <Row key={row.does} row={row} />
              ))}
            </dl>
          </section>
        ))}
      </div>
    </Dialog>
  );
}

function TryThis({ onDone }: { readonly onDone: () => void }) {
  const session = useSession();
  const { help } = useText().top;
  const leader = leaderOf(useFrame());
  const attempt = (act: (session: Session) => void) => () => {
    onDone();
    act(session);
  };
  return (
    <div className={styles.ways}>
      <Button onClick={attempt(ACTS.client)}>{help.write}</Button>
      <Button disabled={leader === undefined} onClick={attempt(() => leader && void session.act({ type: 'crash', node: leader.id }))}>
        {help.crash}
      </Button>
      <Button onClick={attempt(ACTS.lasso)}>{help.partition}</Button>
      <Button onClick={() => openDialog('scenarios')}>{help.scenarios}</Button>
    </div>
  );
}

function Row({ row: { acts, does, shows } }: { readonly row: MapRow }) {
  const { keys } = useText();
  return (
    <div className={styles.row}>
      <dt>
        {shows === undefined ? acts.map((act) => <Key key={act} act={act} />) : <kbd>{shows === 'arrows' ? keys.arrows : shows}</kbd>}
      </dt>
      <dd>{keys.keys[does]}</dd>
    </div>
  );
}

function SingleKeys() {
  const { palette } = useText();
  const on = useSingleKeys();
  return (
    <label className={styles.choice}>
      <input type="checkbox" checked={on} onChange={(event) => setSingleKeys(event.target.checked)} />
      <span>
        {palette.singleKeys} <small>{palette.singleKeysMeans}</small>
      </span>
    </label>
  );
}
