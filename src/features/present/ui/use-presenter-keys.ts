/** The keys of a presenter and of a clicker. They come before the keys of the page, which go on for all that is not named here. */
import { useEffect, useRef } from 'react';
import { latinKey } from '#ui/kit/keyboard.ts';
import { toggleFullScreen } from '#ui/kit/screens.ts';
import type { Show } from './use-show.ts';

export function usePresenterKeys(show: Show, openSpeaker: () => void): void {
  const now = useRef({ show, openSpeaker });
  now.current = { show, openSpeaker };
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (event.altKey || event.ctrlKey || event.metaKey || document.querySelector('dialog[open]') !== null) return;
      // Shift+F5 is "start from the current slide" on a remote: the presentation stays where it is.
      const act = event.key === 'F5' && event.shiftKey ? () => {} : actOf(latinKey(event), now.current.show, now.current.openSpeaker);
      if (act === undefined || leavesToControl(event)) return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat || REPEATS.has(event.key)) act();
    };
    window.addEventListener('keydown', press, true);
    return () => window.removeEventListener('keydown', press, true);
  }, []);
}

const REPEATS: ReadonlySet<string> = new Set(['ArrowDown', 'ArrowUp']);

const REMOTE_KEYS: ReadonlySet<string> = new Set(['PageDown', 'PageUp', 'F5', 'Escape']);

function leavesToControl({ key, target }: KeyboardEvent): boolean {
  if (!(target instanceof HTMLElement)) return false;
  // An open menu has its own keys, and closes with Escape.
  if (target.closest('[popover]:not([role="toolbar"])') !== null) return key !== 'PageDown' && key !== 'PageUp';
  // In the etcd terminal the presenter types. The keys of a remote still turn the scenes.
  if (target.closest('textarea, input:not([type]), input[type="text"], input[type="search"]') !== null) return !REMOTE_KEYS.has(key);
  return key === ' ' && target.closest('button') !== null;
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
    case 'Escape':
      return show.leave;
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
      return () => {};
    default:
      return undefined;
  }
}
