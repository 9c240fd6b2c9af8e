/** Which key does what: as the page is made, with what this viewer has changed. Remembered in this browser, never shared. */
import { useCallback } from 'react';
import { json, preference } from '#page/storage.ts';
import { type Chord, chordsOf, isBindable, written } from './chord.ts';
import { DEFAULT_KEYS, KEY_ACTS, type KeyAct, OTHER_KEYS } from './default-keys.ts';

type Changed = Partial<Record<KeyAct, Chord>>;

const KEY = 'flotilla/keys';

const bindings = preference(KEY, json(sensible), {});

/** Returns a command's key as it is displayed, or '' if it has none. Renders again when a binding changes. */
export function useWrittenKey(): (act: KeyAct) => string {
  const changed = bindings.use();
  return useCallback((act) => written(keyOf(act, changed) ?? ''), [changed]);
}

export function useAnyChanged(): boolean {
  return Object.keys(bindings.use()).length > 0;
}

/** The user's binding wins: a command whose default key the user has bound to another command has no key. */
export function keyOf(act: KeyAct, changed: Changed = bindings.get()): Chord | undefined {
  return changed[act] ?? (Object.values(changed).includes(DEFAULT_KEYS[act]) ? undefined : DEFAULT_KEYS[act]);
}

/** What a chord does; another key for the same counts where its own is free. */
export function actOf(chord: Chord): KeyAct | undefined {
  return KEY_ACTS.find((act) => keyOf(act) === chord) ?? OTHER_KEYS[chord];
}

/** The act that is bound to what was pressed, and the chord that it is bound to. */
export function bound(event: KeyboardEvent): { readonly act: KeyAct; readonly chord: Chord } | undefined {
  for (const chord of chordsOf(event)) {
    const act = actOf(chord);
    if (act !== undefined) return { act, chord };
  }
  return undefined;
}

/** Acts whose keys move, leave or come with Ctrl or Alt keep them. */
export function isChangeable(act: KeyAct): boolean {
  return isBindable(DEFAULT_KEYS[act]) && act !== 'node';
}

/** Binds a key to a command. The command that had the key gets this command's old key, if there was one. */
export function bind(act: KeyAct, chord: Chord): void {
  bindings.update((changed) => {
    const other = KEY_ACTS.find((each) => each !== act && keyOf(each, changed) === chord && isChangeable(each));
    return sensible({ ...changed, ...(other === undefined ? {} : { [other]: keyOf(act, changed) }), [act]: chord });
  });
}

export function unbindAll(): void {
  bindings.set({});
}

/** The valid bindings in stored data. If two of them name the same key, the first one is kept. */
export function sensible(found: unknown): Changed {
  if (typeof found !== 'object' || found === null) return {};
  const changed: Changed = {};
  for (const act of KEY_ACTS) {
    const chord: unknown = Object.hasOwn(found, act) ? (found as Record<string, unknown>)[act] : undefined;
    if (typeof chord !== 'string' || Object.values(changed).includes(chord)) continue;
    if (chord !== DEFAULT_KEYS[act] && isChangeable(act) && isBindable(chord)) changed[act] = chord;
  }
  return changed;
}
