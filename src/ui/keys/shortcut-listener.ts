import { useEffect } from 'react';
import { notePointedMark } from '../controls/pointed-mark.ts';
import { useSession } from '../session-context.tsx';
import { noteFocus, press } from './press.ts';

/** Runs the shortcuts on the surrounding session while it is mounted. */
export function ShortcutListener(): null {
  const session = useSession();
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    window.addEventListener('keydown', (event) => press(event, session), { signal });
    window.addEventListener('focusin', noteFocus, { signal });
    for (const type of ['pointerdown', 'keydown']) window.addEventListener(type, notePointedMark, { signal, capture: true });
    return () => listening.abort();
  }, [session]);
  return null;
}
