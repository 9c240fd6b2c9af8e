/** Whether letters, digits and signs alone do something; arrows, Space and keys with Ctrl or Alt always do (WCAG 2.1.4). Remembered here. */
import { preference } from '#page/storage.ts';
import { type Chord, isSingle } from './chord.ts';

const KEY = 'flotilla/single-keys';

const singleKeys = preference(KEY, { parse: (text) => text !== 'off', format: (isOn) => (isOn ? 'on' : 'off') }, true);

export const useSingleKeys: () => boolean = singleKeys.use;
export const setSingleKeys: (isOn: boolean) => void = singleKeys.set;

/** A key that does nothing now because it is a character alone. */
export function isSwitchedOff(chord: Chord): boolean {
  return !singleKeys.get() && isSingle(chord);
}
