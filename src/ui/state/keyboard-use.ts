/** Remembers whether the user's last input came from the keyboard or from a pointer. The focus follows only the keyboard. */

let isInUse = false;

/** Returns true if the last input was a key, or a button that assistive technology has pressed. */
export function isKeyboardInUse(): boolean {
  return isInUse;
}

/** Listens to the user's input until the signal aborts. */
export function watchKeyboardUse(signal: AbortSignal): void {
  let press: PointerEvent | undefined;
  const noteKey = (): void => {
    isInUse = true;
  };
  const notePress = (event: PointerEvent): void => {
    press = event;
    isInUse = false;
  };
  const noteClick = (event: MouseEvent): void => {
    isInUse = hasNoPointer(event) || (press !== undefined && isSimulated(press, event));
    press = undefined;
  };
  const options = { capture: true, signal };
  window.addEventListener('keydown', noteKey, options);
  window.addEventListener('pointerdown', notePress, options);
  window.addEventListener('click', noteClick, options);
}

/** The click of a key counts no presses. In Firefox, that of a screen reader counts one, but names no kind of pointer. */
function hasNoPointer({ detail, pointerType }: MouseEvent & Partial<PointerEvent>): boolean {
  return detail === 0 || pointerType === '';
}

/**
 * Recognises the pointer that a screen reader simulates, by the signs that React Aria documents. VoiceOver's is smaller than a pixel.
 * Chromium's is a mouse without pressure, like a real one in Safari, but its button is still down during the click.
 */
function isSimulated({ width, height, pressure, pointerType }: PointerEvent, click: MouseEvent): boolean {
  if (pressure !== 0) return false;
  return (width < 1 && height < 1) || (pointerType === 'mouse' && click.buttons === 1);
}
