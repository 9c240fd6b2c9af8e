/** The part of the address bar's fragment that holds the run. */
import { browserHistory } from '#page/address.ts';

export interface AddressBar {
  /** With its `#`; empty when there is none. */
  read(): string;
  /** Replaces the fragment without a new entry in the browser's history and without telling `onChange`. */
  write(fragment: string): void;
  /** Puts the fragment there as a new entry of the browser's history: its back button comes back to the one before. */
  push(fragment: string): void;
  /** Announces that the user has asked for another run, whose fragment `push` will bring. */
  willPush?(): void;
  /** True while a rule covers the run. The fragment is then a copy from a history entry, which the save may have outdated. */
  isCovered?(): boolean;
  /**
   * Reports a fragment that the user has put there, and returns a function that unsubscribes. `isRevisit`: by Back or Forward.
   * `isOfOpenRun`: the entry was made for the run that is open, and may describe an earlier state of it.
   */
  onChange(listener: (fragment: string, isRevisit?: boolean, isOfOpenRun?: boolean) => void): () => void;
  /** Reports that the page is about to leave the history entry: the last chance to `write` to it. Returns a function that unsubscribes. */
  onLeave?(listener: () => void): () => void;
}

/** What a page in a test, or without an address, has. */
export function memoryAddress(fragment = ''): AddressBar & {
  /** A person puts a fragment there. */
  readonly visit: (fragment: string) => void;
  readonly back: () => void;
} {
  const listeners = new Set<(fragment: string, isRevisit: boolean) => void>();
  let entries = [fragment];
  const show = (next: readonly string[], isRevisit: boolean) => {
    entries = [...next];
    for (const listener of listeners) listener(entries.at(-1) ?? '', isRevisit);
  };
  return {
    read: () => entries.at(-1) ?? '',
    write: (next) => {
      entries = [...entries.slice(0, -1), next];
    },
    push: (next) => {
      entries = [...entries, next];
    },
    onChange: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    visit: (next) => show([...entries, next], false),
    back: () => show(entries.slice(0, -1), true),
  };
}

/** The whole fragment, for a page that has no screens. */
export function browserAddress(): AddressBar {
  const entries = browserHistory();
  return {
    read: () => entries.current().fragment,
    write: (fragment) => entries.replace({ ...entries.current(), fragment }),
    push: (fragment) => entries.push({ fragment, state: null }),
    onChange: (listener) => entries.onChange(({ fragment }) => listener(fragment)),
  };
}
