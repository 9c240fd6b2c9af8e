import { useEffect } from 'react';
import { useSession } from '../session-context.tsx';
import { noteFocus, press } from './press.ts';

/** Runs the shortcuts on the surrounding session while it is mounted. */
export function ShortcutListener(): null {
  const session = useSession();
  useEffect(() => {
    const listen = (event: KeyboardEvent) => press(event, session);
    window.addEventListener('keydown', listen);
    window.addEventListener('focusin', noteFocus);
    return () => {
      window.removeEventListener('keydown', listen);
      window.removeEventListener('focusin', noteFocus);
    };
  }, [session]);
  return null;
}
