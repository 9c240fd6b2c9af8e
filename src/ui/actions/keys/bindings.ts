/** Which key does what: as the page is made, with what this viewer has changed. Remembered in this browser, never shared. */
import { useCallback } from 'react';
import { json, preference } from '#page/storage.ts';
import { ACTION_IDS, type ActionId, SHORTCUTS } from '../shortcuts.ts';
import { type Chord, chordsOf, isBindable, written } from './chord.ts';

type Changed = Partial<Record<ActionId, Chord>>;

const KEY = 'flotilla/keys';

const bindings = preference(KEY, json(sensible), {});

/** Returns a command's key as it is displayed, or '' if it has none. Renders again when a binding changes. */
export function useWrittenKey(): (act: ActionId) => string {
  const changed = bindings.use();
  return useCallback((act) => written(keyOf(act, changed) ?? ''), [changed]);
}

export function useAnyChanged(): boolean {
  return Object.keys(bindings.use()).length > 0;
}

/** The user's binding wins: a command whose default key the user has bound to another command has no key. */
export function keyOf(act: ActionId, changed: Changed = bindings.get()): Chord | undefined {
  return changed[act] ?? (Object.values(changed).includes(SHORTCUTS[act].key) ? undefined : SHORTCUTS[act].key);
}

/** What a chord does; another key for the same counts where its own is free. */
export function actOf(chord: Chord): ActionId | undefined {
  return ACTION_IDS.find((act) => keyOf(act) === chord) ?? ACTION_IDS.find((act) => SHORTCUTS[act].otherKeys?.includes(chord));
}

/** The act that is bound to what was pressed, and the chord that it is bound to. */
export function bound(event: KeyboardEvent): { readonly act: ActionId; readonly chord: Chord } | undefined {
  for (const chord of chordsOf(event)) {
    const act = actOf(chord);
    if (act !== undefined) return { act, chord };
  }
  return undefined;
}

/** Acts whose keys move, leave or come with Ctrl or Alt keep them. */
export function isChangeable(act: ActionId): boolean {
  return isBindable(SHORTCUTS[act].key) && act !== 'node';
}

/** Binds a key to a command. The command that had the key gets this command's old key, if there was one. */
export function bind(act: ActionId, chord: Chord): void {
  bindings.update((changed) => {
    const other = ACTION_IDS.find((each) => each !== act && keyOf(each, changed) === chord && isChangeable(each));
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
  for (const act of ACTION_IDS) {
    const chord: unknown = Object.hasOwn(found, act) ? (found as Record<string, unknown>)[act] : undefined;
    if (typeof chord !== 'string' || Object.values(changed).includes(chord)) continue;
    if (chord !== SHORTCUTS[act].key && isChangeable(act) && isBindable(chord)) changed[act] = chord;
  }
  return changed;
}
