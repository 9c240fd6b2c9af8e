/** The keys of the presenting window. They come before the keys of the page, which go on for all that is not named here. */

import { useEffect } from 'react';
import { latinKey, takeEarlyPresses, useEscape, useScreenKeys } from '#ui/kit/keyboard.ts';
import { stopPresenting, toggleFullScreen } from '#ui/kit/screens.ts';
import { useSession } from '#ui/session-context.tsx';
import { actOfKey } from './presenter-acts.ts';
import { coversSlide } from './story-navigator.ts';
import { hasOwnComparison, type Show } from './use-show.ts';

/** The keys of a remote turn the scenes even while the presenter types in the etcd terminal. */
const REMOTE_KEYS = ['PageDown', 'PageUp', 'F5'];

const ignore = (): void => {};

export function usePresenterKeys(show: Show, openSpeaker: () => void): void {
  useEscape('overlay', show.acts.close, () => show.dark || show.ink || show.qr);
  const session = useSession();
  useEscape('screen', () => (coversSlide() || hasOwnComparison(session) ? show.acts.close() : stopPresenting()));
  // These keys concern this window itself, so the speaker window does not have them.
  const ownKeys: Readonly<Partial<Record<string, () => void>>> = { f: toggleFullScreen, n: openSpeaker, p: ignore };
  useScreenKeys((event) => {
    const act = actOfKey(event);
    // Esc first closes whatever the page has open, and then reaches the handlers above.
    if (act === 'close') return undefined;
    if (act !== undefined) return act === 'ignored' ? ignore : show.acts[act];
    const key = latinKey(event).toLowerCase();
    // Shift+F opens Compare, as on every other screen.
    if (event.shiftKey && key === 'f') return undefined;
    return ownKeys[key] && (event.repeat ? ignore : ownKeys[key]);
  }, REMOTE_KEYS);
  useEffect(() => {
    for (const act of takeEarlyPresses().map(actOfKey)) {
      if (act !== undefined && act !== 'ignored') show.acts[act]();
    }
  }, [show]);
}
