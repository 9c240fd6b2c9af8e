/** The keys of a presenter and of a clicker. They come before the keys of the page, which go on for all that is not named here. */

import { uncoverScreen } from '#page/route.ts';
import { latinKey, useEscape, useScreenKeys } from '#ui/kit/keyboard.ts';
import { stopPresenting, toggleFullScreen } from '#ui/kit/screens.ts';
import { coversSlide } from './story-road.ts';
import type { Show } from './use-show.ts';

/** The keys of a remote turn the scenes even while the presenter types in the etcd terminal. */
const REMOTE_KEYS = ['PageDown', 'PageUp', 'F5'];
const REPEATING_KEYS = ['ArrowDown', 'ArrowUp'];

const ignore = (): void => {};

export function usePresenterKeys(show: Show, openSpeaker: () => void): void {
  useEscape('overlay', show.closeOverlays, () => show.dark || show.ink || show.qr);
  useEscape('screen', () => (coversSlide() ? uncoverScreen() : stopPresenting()));
  useScreenKeys((event) => {
    // Shift+F5 is "start from the current slide" on a remote: the presentation stays where it is.
    if (event.key === 'F5' && event.shiftKey) return ignore;
    // Shift+F opens Compare, as on every other screen.
    if (event.shiftKey && latinKey(event).toLowerCase() === 'f') return undefined;
    const action = actOf(latinKey(event), show, openSpeaker);
    return action !== undefined && event.repeat && !REPEATING_KEYS.includes(event.key) ? ignore : action;
  }, REMOTE_KEYS);
}

function actOf(key: string, show: Show, openSpeaker: () => void): (() => void) | undefined {
  switch (key) {
    case 'ArrowRight':
    case 'PageDown':
      return show.next;
    case 'ArrowLeft':
    case 'PageUp':
    case 'Backspace':
      return show.previous;
    case 'ArrowDown':
      return show.event;
    case 'ArrowUp':
      return show.back;
    case 'F5':
    case 'Home':
      return show.first;
    case 'End':
      return show.last;
    case ' ':
      return show.play;
    case '.':
      return () => show.turn('dark');
  }
  switch (key.toLowerCase()) {
    case 'b':
      return () => show.turn('dark');
    case 'f':
      return toggleFullScreen;
    case 'r':
      return show.reset;
    case 'i':
      return () => show.turn('ink');
    case 'q':
      return () => show.turn('qr');
    case 'o':
      return () => show.turn('contrast');
    case 'n':
      return openSpeaker;
    case 'p':
      return ignore;
    default:
      return undefined;
  }
}
