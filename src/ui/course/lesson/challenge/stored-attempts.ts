/** Stores the unfinished attempt at each built-in challenge, so that it outlives the session's run and the tab. */
import { ATTEMPTS, ATTEMPTS_KEY, type Attempts } from '#page/work/attempts.ts';
import { type WorkStore, workStore } from '#page/work/store.ts';
import { decodeLink, encodeLink, KEPT_LIMITS, type LinkContent, type Scenario } from '#scenario';
import { isSameRun } from '#session';
import type { FrameNumber } from '#sim';

export type SavedAttempt = Pick<LinkContent, 'scenario' | 'step'>;

/** The attempt that a challenge shows. It may have come in another person's link, or be older than the stored attempt. */
export interface ShownAttempt {
  readonly runId: number;
  readonly scenario: Scenario;
  readonly step: FrameNumber;
  /** `empty`: it has none of a player's commands. */
  readonly status: 'empty' | 'unfinished' | 'solved';
}

const noPresets = (): undefined => undefined;
/** Encoding is asynchronous, so the writes wait for each other. */
let writing: Promise<void> = Promise.resolve();

function decodeAttempt(link: string | undefined): SavedAttempt | undefined {
  const decoded = link === undefined ? undefined : decodeLink(link, noPresets, KEPT_LIMITS);
  return decoded?.ok ? decoded.value : undefined;
}

/** Undefined if there is none, or if it is damaged. */
export async function savedAttempt(id: string, store: WorkStore = workStore): Promise<SavedAttempt | undefined> {
  await Promise.allSettled([writing]);
  store.refresh();
  return decodeAttempt(store.read(ATTEMPTS, ATTEMPTS_KEY)?.links[id]);
}

/**
 * Saves what the player does in one opened challenge.
 *
 * Invariants:
 * - Only a change of the commands can replace a stored attempt that this tab was not showing.
 * - Moving the playhead, playing to the goal and starting again affect the stored attempt only if it is the run that was shown.
 * - Opening and leaving write nothing by themselves.
 */
export class AttemptSaver {
  readonly #id: string;
  readonly #store: WorkStore;
  #previous: ShownAttempt | undefined;

  constructor(challengeId: string, store: WorkStore = workStore) {
    this.#id = challengeId;
    this.#store = store;
  }

  /** Call this when the challenge appears. If it returns with the same run, as after Present, the commands given meanwhile count as changes. */
  open(shown: ShownAttempt): void {
    if (this.#previous?.runId !== shown.runId) this.#previous = shown;
  }

  /** Stores what has changed since the previous call. */
  save(shown: ShownAttempt): void {
    const previous = this.#previous ?? shown;
    this.#previous = shown;
    const hasOtherCommands = !isSameRun(previous.scenario, shown.scenario);
    if (!hasOtherCommands && previous.step === shown.step) return;
    const replacesAnyAttempt = hasOtherCommands && shown.status !== 'empty';
    const write = (): Promise<void> => this.#write(shown, replacesAnyAttempt ? undefined : previous.scenario);
    writing = writing.then(write, write);
  }

  /** With `expected`, nothing changes unless the stored attempt is that run. */
  async #write({ scenario, step, status }: ShownAttempt, expected: Scenario | undefined): Promise<void> {
    const link = status === 'unfinished' ? await encodeLink({ scenario, step }, noPresets) : undefined;
    this.#store.update(ATTEMPTS, ATTEMPTS_KEY, (latest): Attempts | undefined => {
      const { [this.#id]: storedLink, ...others } = latest?.links ?? {};
      if (expected !== undefined && !isLinkTo(storedLink, expected)) return latest;
      const links = link === undefined ? others : { ...others, [this.#id]: link };
      return Object.keys(links).length === 0 ? undefined : { version: 1, links };
    });
  }
}

function isLinkTo(link: string | undefined, scenario: Scenario): boolean {
  const attempt = decodeAttempt(link);
  return attempt !== undefined && isSameRun(attempt.scenario, scenario);
}
