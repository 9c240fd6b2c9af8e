/** A panel that is opened by keyboard takes the focus, and returns it when it closes. A click, a link and a lesson's step move nothing. */
import { useEffect } from 'react';
import { focusScreen } from '../controls/keep-focus.ts';
import { offerFocus } from '../controls/offer-focus.ts';
import { isKeyboardInUse } from '../state/keyboard-use.ts';
import { onSidePanelChange, type SidePanelState } from '../tabs.ts';

const SIDE_PANEL = '[data-part="side"]';
/** A wide window shows Events in a column of its own. */
const EVENTS_COLUMN = '[data-part="events"]';

/** The animation frames that a panel may take to appear. */
const MOST_FRAMES = 60;

export function usePanelFocus(): void {
  useEffect(() => {
    const focus = new PanelFocus();
    const unsubscribe = onSidePanelChange((state, before) => focus.follow(state, before));
    return () => {
      unsubscribe();
      focus.cancel();
    };
  }, []);
}

/** Invariant: `#openers` is empty unless the open panel was opened by keyboard. */
class PanelFocus {
  /** The controls to which the focus can return, the best first. */
  #openers: readonly Element[] = [];
  #frame = 0;

  follow({ request, isOpened, pane }: SidePanelState, before: SidePanelState): void {
    if (request !== before.request && isOpened) this.#open(request?.takesFocus === true, pane);
    else if (before.isOpened && !isOpened) this.#close();
  }

  cancel(): void {
    cancelAnimationFrame(this.#frame);
  }

  #open(takesFocus: boolean, pane: SidePanelState['pane']): void {
    this.cancel();
    if (!takesFocus) {
      this.#openers = [];
      return;
    }
    this.#noteOpener();
    const enter = (framesLeft: number): void => {
      const panel = (pane === 'events' ? document.querySelector(EVENTS_COLUMN) : null) ?? document.querySelector(SIDE_PANEL);
      if (panel === null && framesLeft > 0) return this.#inNextFrame(() => enter(framesLeft - 1));
      // A menu or a dialog has closed by now, and has given the focus to its own button.
      this.#noteOpener();
      const content = panel?.querySelector<HTMLElement>('[data-panel-content]');
      // Some panels focus a field or a heading themselves.
      if (content?.contains(document.activeElement) === false) offerFocus(content);
    };
    this.#inNextFrame(() => enter(MOST_FRAMES));
  }

  #close(): void {
    this.cancel();
    const openers = this.#openers;
    this.#openers = [];
    if (openers.length === 0 || !isKeyboardInUse() || focusOutsidePanels() !== undefined) return;
    // The opener can be hidden until the panel has left, as it is under a phone's sheet.
    this.#inNextFrame(() => {
      if (focusOutsidePanels() === undefined && !openers.some(tryToFocus)) focusScreen();
    });
  }

  #noteOpener(): void {
    const opener = focusOutsidePanels();
    if (opener !== undefined) this.#openers = [opener, ...this.#openers.slice(0, 1)];
    else if (this.#openers.length === 0) this.#openers = [document.body];
  }

  #inNextFrame(action: () => void): void {
    this.#frame = requestAnimationFrame(action);
  }
}

/** Returns the focused control, unless there is none or it is in a panel. */
function focusOutsidePanels(): Element | undefined {
  const { activeElement, body } = document;
  const isElsewhere = activeElement !== null && activeElement !== body && activeElement.closest(`${SIDE_PANEL}, ${EVENTS_COLUMN}`) === null;
  return isElsewhere ? activeElement : undefined;
}

function tryToFocus(element: Element): boolean {
  if (element instanceof HTMLElement || element instanceof SVGElement) element.focus({ preventScroll: true });
  return element === focusOutsidePanels();
}
