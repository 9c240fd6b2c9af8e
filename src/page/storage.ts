/**
 * The only module that touches `localStorage` and `sessionStorage`; the import check rejects them elsewhere.
 * It holds preferences and per-tab values, which fall back to a default. Users' work goes through `work/store.ts`.
 */
import { useSyncExternalStore } from 'react';

/** `local` is shared by all tabs and outlives them. `tab` belongs to one tab and survives its reloads. */
type StorageArea = 'local' | 'tab';

/** Returns undefined where site data is blocked, and in an embed. */
export function browserStorage(area: StorageArea): Storage | undefined {
  try {
    return area === 'local' ? localStorage : sessionStorage;
  } catch {
    return undefined;
  }
}

export function readItem(storage: Storage | undefined, key: string): string | null {
  try {
    return storage?.getItem(key) ?? null;
  } catch {
    return null;
  }
}

export function storedKeys(storage: Storage | undefined): readonly string[] {
  try {
    return Array.from({ length: storage?.length ?? 0 }, (_, index) => storage?.key(index) ?? '');
  } catch {
    return [];
  }
}

/** Null removes the item. Returns false if the browser refuses. */
export function writeItem(storage: Storage | undefined, key: string, text: string | null): boolean {
  try {
    if (text === null) storage?.removeItem(key);
    else storage?.setItem(key, text);
    return storage !== undefined;
  } catch {
    return false;
  }
}

const PROBE_KEY = 'flotilla/probe';

export function isWritable(area: StorageArea): boolean {
  const storage = browserStorage(area);
  return writeItem(storage, PROBE_KEY, 'yes') && writeItem(storage, PROBE_KEY, null);
}

/** Calls `listener` when another tab has changed local storage. A null key stands for any key. */
export function onOtherTabWrite(listener: (key: string | null) => void): void {
  if (typeof window === 'undefined') return;
  window.addEventListener('storage', ({ key }) => listener(key));
  // A page in the back/forward cache receives no storage events.
  window.addEventListener('pageshow', ({ persisted }) => persisted && listener(null));
}

/** Converts between a value and its stored text. */
export interface Codec<T> {
  /** Returns undefined or throws if the text is not valid. */
  readonly parse: (text: string) => T | undefined;
  readonly format: (value: T) => string;
}

export const PLAIN_TEXT: Codec<string> = { parse: (text) => text, format: (text) => text };

export function oneOf<const T extends string>(values: readonly T[]): Codec<T> {
  return { parse: (text) => values.find((value) => value === text), format: (value) => value };
}

/** `validate` receives the parsed JSON, and returns undefined or throws if it is not valid. */
export function json<T>(validate: (found: unknown) => T | undefined): Codec<T> {
  return { parse: (text) => validate(JSON.parse(text)), format: (value) => JSON.stringify(value) };
}

/** Returns undefined for a missing or invalid text. */
export function parseItem<T>(codec: Pick<Codec<T>, 'parse'>, text: string | null): T | undefined {
  try {
    return text === null ? undefined : codec.parse(text);
  } catch {
    return undefined;
  }
}

/** If the browser refuses to store a value, it lasts until the page is closed. */
export interface StoredValue<T> {
  readonly get: () => T;
  /** Undefined removes the stored value, which restores the default. */
  readonly set: (value: T | undefined) => void;
  /** Applies `change` to the latest stored value, so that another tab's change to a different part survives. */
  readonly update: (change: (value: T) => T) => void;
  /** Returns a function that unsubscribes. */
  readonly subscribe: (listener: () => void) => () => void;
  /** A React hook that returns the value. */
  readonly use: () => T;
}

/**
 * A setting of the user, which all tabs share and follow. `override`, such as a page parameter, is not stored, and applies until
 * the user changes the setting in this tab.
 *
 * @example const theme = preference(KEY, oneOf(['light', 'dark']), 'light');
 */
export function preference<T>(key: string, codec: Codec<T>, fallback: NoInfer<T>, override?: NoInfer<T>): StoredValue<T> {
  return storedValue('local', key, codec, fallback, override);
}

/** A value of this tab that survives a reload. */
export function tabValue<T, Fallback = T>(key: string, codec: Codec<T>, fallback: Fallback): StoredValue<T | Fallback> {
  return storedValue('tab', key, codec as Codec<T | Fallback>, fallback, undefined);
}

function storedValue<T>(area: StorageArea, key: string, codec: Codec<T>, fallback: T, override: T | undefined): StoredValue<T> {
  const listeners = new Set<() => void>();
  /** The value, and the stored text that this tab saw last. Read on first use. */
  let cache: { readonly value: T; readonly text: string | null } | undefined;
  let overriding = override;

  const readLatest = (): T => {
    const text = readItem(browserStorage(area), key);
    if (cache?.text !== text) cache = { value: parseItem(codec, text) ?? fallback, text };
    return cache.value;
  };
  const notify = (): void => {
    for (const listener of [...listeners]) listener();
  };
  const get = (): T => overriding ?? (cache === undefined ? readLatest() : cache.value);
  const set = (value: T | undefined): void => {
    const storage = browserStorage(area);
    writeItem(storage, key, value === undefined || value === null ? null : codec.format(value));
    cache = { value: value ?? fallback, text: readItem(storage, key) };
    overriding = undefined;
    notify();
  };
  const subscribe = (listener: () => void): (() => void) => {
    listeners.add(listener);
    return () => void listeners.delete(listener);
  };
  if (area === 'local') {
    onOtherTabWrite((changed) => {
      if (changed !== key && changed !== null) return;
      readLatest();
      notify();
    });
  }
  const useValue = (): T => useSyncExternalStore(subscribe, get);
  return { get, set, update: (change) => set(change(readLatest())), subscribe, use: useValue };
}
