/** Keeps the keyboard's place when the control that was just used is removed or disabled. */

import { useEffect } from 'react';
import { currentRoute } from '#page/route.ts';
import { watchKeyboardUse } from '../state/keyboard-use.ts';
import { focusContent, reveal } from './offer-focus.ts';

const FOCUSABLE = 'button:enabled, a[href], input:enabled, select:enabled, textarea:enabled, summary, [tabindex="0"]';

/** These buttons change the run at once, so a repeated Enter must not find the focus on one. */
const COMMAND = '[data-act]';

/** Milliseconds after a key at which the focus is checked. A command or a screen may take a while to appear, and the search's index longer. */
const CHECKS = [0, 150, 500, 1_500, 3_000, 5_000, 10_000];

export function useKeepFocus(): void {
  useEffect(() => {
    let timers: ReturnType<typeof setTimeout>[] = [];
    const stop = (): void => timers.forEach(clearTimeout);
    const watch = (event: KeyboardEvent): void => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      stop();
      const [control, ...ancestors] = event.composedPath().filter((target) => target instanceof Element);
      const { screen } = currentRoute();
      const check = (): void => {
        const isLost = control !== undefined && (!control.isConnected || control.matches(':disabled'));
        if (!isLost || (document.activeElement !== document.body && document.activeElement !== control)) return;
        // Around a dialog there is only the whole page, whose first button would take the next Space.
        const hasLeftDialog = ancestors.some((ancestor) => ancestor instanceof HTMLDialogElement && !ancestor.open);
        if (control.matches('[data-moves-run="play"]')) focusPlayback();
        else if (currentRoute().screen === screen && !hasLeftDialog) focusNear(ancestors);
        else focusScreen();
      };
      timers = CHECKS.map((delay) => setTimeout(check, delay));
    };
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    watchKeyboardUse(listening.signal);
    // Enter presses a button when the key goes down, and Space when it comes up.
    document.addEventListener('keydown', watch, options);
    document.addEventListener('keyup', (event) => event.key === ' ' && watch(event), options);
    document.addEventListener('pointerdown', stop, options);
    return () => {
      listening.abort();
      stop();
    };
  }, []);
}

/** Focuses the stage, where Space plays, or the content of a screen that has none. The stage of a chapter's figure does not count. */
export function focusScreen(): void {
  focusContent(
    document.querySelector<HTMLElement>('[data-part="stage"]:not(figure *, [data-part="easel"] *)') ?? document.querySelector('main'),
  );
}

/** Focuses Pause, or else the stage, so that Space pauses the playback that a button has started. */
function focusPlayback(): void {
  const button = document.querySelector<HTMLElement>('[data-part="play"]');
  button?.focus({ preventScroll: true });
  if (document.activeElement !== button) focusScreen();
}

/** Focuses the outcome that replaced the control, or else the first control inside the nearest ancestor that still has one. */
function focusNear(ancestors: readonly Element[]): void {
  const outcome = ancestors[0]?.querySelector<HTMLElement>(':scope > [role="status"]:not(:empty, .hidden-text)');
  focusContent(outcome);
  if (document.activeElement === outcome) return reveal(outcome);
  for (const ancestor of ancestors.filter(({ isConnected }) => isConnected)) {
    for (const candidate of ancestor.querySelectorAll<HTMLElement>(FOCUSABLE)) {
      if (candidate.matches(COMMAND)) continue;
      candidate.focus({ preventScroll: true });
      if (document.activeElement === candidate) return reveal(candidate);
    }
  }
}
