/** Helpers for a feature that handles keys itself. */

export { takeEarlyPresses } from '../controls/early-keys.ts';
export { useEscape } from '../controls/escape-stack.ts';
export { latinKey } from '../controls/latin-key.ts';
export { useScreenKeys } from '../controls/screen-keys.ts';
export { isTextField } from '../controls/text-field.ts';
