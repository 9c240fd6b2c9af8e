/** The state that the router stores with each history entry. Entries outlive a release, so every field is optional. */
import type { HistoryEntry } from './address.ts';

export interface EntryState {
  readonly isChosen?: boolean;
  /** Identifies the page's own run. Entries share it until the user opens another run. */
  readonly runId?: number;
  /** Identifies the covering run in the same way. */
  readonly coverId?: number;
  /** Identifies one visit to a screen. Back, Forward and a reload return to the visit, and a covering run does not end it. */
  readonly visitId?: number;
  /**
   * The fragment of the covered screen. Its run is used only if the tab has no save.
   * Release 1.5.0 stacked rules, so in its entries the fragments of further covering runs can follow, from the lowest.
   */
  readonly covered?: readonly string[];
}

/** The run of all entries that release 1.5.0 or an earlier one stored. */
const UNIDENTIFIED_RUN = 0;

export function newRunId(): number {
  return 1 + Math.floor(Math.random() * 2 ** 48);
}

/** An entry that the user has typed or followed has no state, and gets new ids. */
export function readEntryState({ state }: HistoryEntry): Required<EntryState> {
  const defaultRunId = state === null ? newRunId() : UNIDENTIFIED_RUN;
  const { isChosen = false, runId = defaultRunId, coverId = newRunId(), visitId = newRunId(), covered = [] } = (state ?? {}) as EntryState;
  return { isChosen, runId, coverId, visitId, covered };
}
