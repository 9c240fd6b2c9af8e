/** Helpers for a feature that handles keys itself. */
export { latinKey } from '../controls/latin-key.ts';
export { isTextField } from '../keys/text-field.ts';
