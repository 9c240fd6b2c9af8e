/** Lesson drafts in the work store, each under its own key. */
import { json } from '#page/storage.ts';
import { newWorkId, type WorkKind, type WorkStore } from '#page/work/store.ts';

export const DRAFT_PREFIX = 'flotilla/draft/';
const COPY_PREFIX = `${DRAFT_PREFIX}copy-`;

interface StoredDraft {
  readonly version: 1;
  readonly source: string;
  /** Milliseconds since 1970. */
  readonly savedAt: number;
}

export interface Draft extends StoredDraft {
  readonly id: string;
  /** It conflicted with another draft, in another tab or in a restored file. */
  readonly isCopy: boolean;
}

export const LESSON_DRAFT: WorkKind<StoredDraft> = {
  codec: json((found) => {
    const { version, source, savedAt } = Object(found);
    return version === 1 && typeof source === 'string' && Number.isFinite(savedAt) ? { version, source, savedAt } : undefined;
  }),
  owns: (key) => key.startsWith(DRAFT_PREFIX),
  merge: (value, incoming) => (value.source === incoming.source ? { value } : { value, conflict: 'copied', copyPrefix: COPY_PREFIX }),
};

export class LessonDrafts {
  readonly #store: WorkStore;

  constructor(store: WorkStore) {
    this.#store = store;
  }

  /** Newest first. */
  list(): readonly Draft[] {
    const drafts = this.#store
      .list(LESSON_DRAFT)
      .map(([key, draft]) => ({ ...draft, id: key.slice(DRAFT_PREFIX.length), isCopy: key.startsWith(COPY_PREFIX) }));
    return drafts.sort((a, b) => b.savedAt - a.savedAt);
  }

  read(id: string): StoredDraft | undefined {
    return this.#store.read(LESSON_DRAFT, DRAFT_PREFIX + id);
  }

  write(id: string, source: string): void {
    this.#store.write<StoredDraft>(LESSON_DRAFT, DRAFT_PREFIX + id, { version: 1, source, savedAt: Date.now() });
  }

  /** Returns the id of a new draft, or of an existing one with exactly this text. */
  start(source: string): string {
    this.#store.refresh();
    const same = this.list().find((draft) => draft.source === source);
    const id = same?.id ?? newWorkId();
    this.write(id, source);
    return id;
  }

  isSaved(id: string): boolean {
    return this.#store.isSaved(DRAFT_PREFIX + id);
  }

  remove(id: string): void {
    this.#store.remove(LESSON_DRAFT, DRAFT_PREFIX + id);
  }
}
