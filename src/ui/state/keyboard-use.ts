/** Remembers whether the user's last input came from the keyboard or from a pointer. The focus follows only the keyboard. */

let isInUse = false;

/** Returns true if the last input was a key, or a button that assistive technology has pressed. */
export function isKeyboardInUse(): boolean {
  return isInUse;
}

/** Listens to the user's input until the signal aborts. */
export function watchKeyboardUse(signal: AbortSignal): void {
  const note = (event: Event): void => {
    // The click of a pointer counts its presses in `detail`. Any other click has none.
    isInUse = event.type === 'keydown' || (event.type === 'click' && (event as MouseEvent).detail === 0);
  };
  for (const type of ['keydown', 'pointerdown', 'click']) window.addEventListener(type, note, { capture: true, signal });
}
