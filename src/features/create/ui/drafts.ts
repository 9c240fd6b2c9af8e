/** Drafts in this browser. Each has a storage key of its own, so that two tabs never overwrite each other's other drafts. */

export const DRAFT_PREFIX = 'flotilla/draft/';
const VERSION = 1;

export interface Draft {
  readonly id: string;
  readonly source: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
}

export type DraftStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem' | 'key' | 'length'>;

export class Drafts {
  readonly #storage: () => DraftStorage;
  /** Drafts that the storage has refused. They last until the page is closed. */
  readonly #unsaved = new Map<string, Draft>();

  /** `storage` may throw, as `localStorage` does where it is switched off. */
  constructor(storage: () => DraftStorage) {
    this.#storage = storage;
  }

  /** Newest first. A damaged draft, or one from a later version, is left out and left alone. */
  list(): readonly Draft[] {
    const ids = new Set([...this.#storedIds(), ...this.#unsaved.keys()]);
    return [...ids].flatMap((id) => this.read(id) ?? []).sort((a, b) => b.savedAt - a.savedAt);
  }

  read(id: string): Draft | undefined {
    if (this.#unsaved.has(id)) return this.#unsaved.get(id);
    try {
      const { version, source, savedAt } = JSON.parse(this.#storage().getItem(DRAFT_PREFIX + id) ?? '{}');
      return version === VERSION && typeof source === 'string' && Number.isFinite(savedAt) ? { id, source, savedAt } : undefined;
    } catch {
      return undefined;
    }
  }

  write(draft: Draft): void {
    const { id, source, savedAt } = draft;
    try {
      this.#storage().setItem(DRAFT_PREFIX + id, JSON.stringify({ version: VERSION, source, savedAt }));
      this.#unsaved.delete(id);
    } catch {
      this.#unsaved.set(id, draft);
    }
  }

  isSaved(id: string): boolean {
    return !this.#unsaved.has(id);
  }

  remove(id: string): void {
    this.#unsaved.delete(id);
    try {
      this.#storage().removeItem(DRAFT_PREFIX + id);
    } catch {
      // A storage that cannot be reached has no draft to remove.
    }
  }

  #storedIds(): readonly string[] {
    try {
      const storage = this.#storage();
      const keys = Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? '');
      return keys.filter((key) => key.startsWith(DRAFT_PREFIX)).map((key) => key.slice(DRAFT_PREFIX.length));
    } catch {
      return [];
    }
  }
}
