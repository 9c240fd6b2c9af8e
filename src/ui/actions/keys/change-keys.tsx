/** In the keyboard map: keys as buttons that take another key, and the line that says what came of it. */
import { useEffect } from 'react';
import { Button } from '../../controls/button.tsx';
import { useText } from '../../session-context.tsx';
import { ACTION_IDS, type ActionId, SHORTCUTS } from '../shortcuts.ts';
import { isChangeable, useAnyChanged, useWrittenKey } from './bindings.ts';
import styles from './change-keys.module.css';
import { changeAllBack, pressWhileWaiting, startChanging, stopChanging, swap, useChanging, waitForKey } from './changing.ts';
import { written } from './chord.ts';

/** One key of the map. */
export function Key({ act }: { readonly act: ActionId }) {
  const text = useText();
  const { keys } = text;
  const now = useChanging();
  const key = useWrittenKey()(act) || keys.change.none;
  if (now.type === 'off' || !isChangeable(act)) return <kbd>{key}</kbd>;
  const waits = now.type === 'waiting' && now.act === act;
  return (
    <button
      type="button"
      className={styles.key}
      aria-label={keys.change.keyOf(SHORTCUTS[act].label(text), key)}
      aria-pressed={waits}
      onClick={() => waitForKey(act)}
      onBlur={() => waits && startChanging()}
      onKeyDown={(event) => pressWhileWaiting(event) && event.preventDefault()}
    >
      {key}
    </button>
  );
}

/** The way in and out. */
export function ChangeKeys() {
  const { change } = useText().keys;
  const on = useChanging(({ type }) => type !== 'off');
  const any = useAnyChanged();
  useEffect(() => stopChanging, []);
  return (
    <div className={styles.change} data-on={on}>
      <div className={styles.ways}>
        <Button onClick={on ? stopChanging : startChanging}>{on ? change.stop : change.start}</Button>
        {any && <Button onClick={changeAllBack}>{change.reset}</Button>}
      </div>
      {on ? <Said /> : <Unbound />}
    </div>
  );
}

/** Names the commands whose default key the user has bound to something else. */
function Unbound() {
  const text = useText();
  const { keys } = text;
  const keyOf = useWrittenKey();
  const names = ACTION_IDS.filter((act) => keyOf(act) === '').map((act) => SHORTCUTS[act].label(text));
  return names.length === 0 ? null : <p className={styles.said}>{keys.change.unbound(names)}</p>;
}

function Said() {
  const text = useText();
  const { keys } = text;
  const { change } = keys;
  const keyOf = useWrittenKey();
  const now = useChanging();
  const sentence = () => {
    switch (now.type) {
      case 'waiting':
        return now.refused === undefined ? change.press(SHORTCUTS[now.act].label(text)) : change.refused(written(now.refused));
      case 'taken':
        return change.taken(written(now.chord), SHORTCUTS[now.by].label(text));
      case 'changed':
        return change.changed(SHORTCUTS[now.act].label(text), keyOf(now.act));
      default:
        return change.how;
    }
  };
  return (
    <div className={styles.line}>
      <p className={styles.said} role="status">
        {sentence()}
      </p>
      {now.type === 'taken' && <Button onClick={swap}>{change.swap}</Button>}
    </div>
  );
}
