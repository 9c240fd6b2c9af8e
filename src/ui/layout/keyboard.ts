/** The page's one listener for keys. What they do comes right after the first picture; what is pressed before that waits for it. */
import { useEffect } from 'react';
import type { Session } from '#session';

type Press = (event: KeyboardEvent, session: Session) => void;

let press: Press | undefined;

async function fetchPress(): Promise<Press> {
  ({ press } = await import('../soon.ts'));
  return press;
}

/** Resolves when keys do what they do at once, or cannot be had. */
export function keysAreHere(): Promise<unknown> {
  return fetchPress().catch(() => undefined);
}

export function useKeyboard(session: Session): void {
  useEffect(() => {
    const listen = (event: KeyboardEvent) => {
      if (press !== undefined) press(event, session);
      else
        fetchPress().then(
          (late) => late(event, session),
          () => undefined,
        );
    };
    void keysAreHere();
    window.addEventListener('keydown', listen);
    return () => window.removeEventListener('keydown', listen);
  }, [session]);
}
