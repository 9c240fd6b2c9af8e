import { useEffect } from 'react';
import { useSession } from '../session-context.tsx';
import { press } from './press.ts';

/** Runs the shortcuts on the surrounding session while it is mounted. */
export function ShortcutListener(): null {
  const session = useSession();
  useEffect(() => {
    const listen = (event: KeyboardEvent) => press(event, session);
    window.addEventListener('keydown', listen);
    return () => window.removeEventListener('keydown', listen);
  }, [session]);
  return null;
}
