/** Undo and redo for the text of one draft. */

const UNDO_DEPTH = 100;

/** A pause of this many milliseconds ends an undo group. */
export const GROUP_PAUSE = 1_000;

export class DraftHistory {
  #source: string;
  #past: string[] = [];
  #future: string[] = [];
  #group: { readonly origin: unknown; readonly time: number } | undefined;

  constructor(source: string) {
    this.#source = source;
  }

  get source(): string {
    return this.#source;
  }

  get canUndo(): boolean {
    return this.#past.length > 0;
  }

  get canRedo(): boolean {
    return this.#future.length > 0;
  }

  /** Edits with the same `origin`, such as typing in one field, are undone together until the author pauses. */
  edit(source: string, origin: unknown, time: number): void {
    const group = this.#group;
    const continues = group !== undefined && origin !== undefined && origin === group.origin && time - group.time < GROUP_PAUSE;
    if (!continues) this.#past = [...this.#past, this.#source].slice(-UNDO_DEPTH);
    this.#source = source;
    this.#future = [];
    this.#group = { origin, time };
  }

  undo(): void {
    this.#move(this.#past, this.#future);
  }

  redo(): void {
    this.#move(this.#future, this.#past);
  }

  #move(from: string[], to: string[]): void {
    const source = from.pop();
    if (source === undefined) return;
    to.push(this.#source);
    this.#source = source;
    this.#group = undefined;
  }
}

/** The histories outlive their editors, which close during a preview. */
const histories = new Map<string, DraftHistory>();

/**
 * Returns the history of the work `name`, whose stored text is `stored`, or undefined if it was deleted. A new history starts when
 * another tab has changed the text, so that Undo never removes that tab's work.
 */
export function historyOf(name: string, stored: string | undefined): DraftHistory {
  const known = histories.get(name);
  const source = stored ?? known?.source ?? '';
  const history = known?.source === source ? known : new DraftHistory(source);
  histories.set(name, history);
  return history;
}
