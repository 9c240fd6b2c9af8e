/** Keys that an input method (Pinyin, for example) is using are not commands. */

/** The key code of a key that the input method has handled. Safari ends the composition before its Enter, and only this code tells. */
const INPUT_METHOD = 229;

/** Hides such keys from every handler of the page. Call it before any other `keydown` listener is added. */
export function guardComposition(): void {
  window.addEventListener(
    'keydown',
    (event) => (event.isComposing || event.keyCode === INPUT_METHOD) && event.stopImmediatePropagation(),
    true,
  );
}
