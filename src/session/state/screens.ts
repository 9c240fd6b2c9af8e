/** The screens of a page, as its session sees them. The page supplies this description, so the session needs neither the route nor the features. */

export interface OpenScreen {
  readonly name: string;
  /** Identifies one visit to the screen. Back and Forward return to a visit, whereas a link begins another. */
  readonly visit: number;
  /**
   * How the screen uses the stage:
   *
   * - `laboratory`: it shows the user's run, and a run that is opened here becomes the user's.
   * - `shares`: it shows the user's run, and may give it commands, until it opens a run of its own.
   * - `replaces`: whatever it shows is its own run, as in a lesson.
   * - `hides`: it shows no run.
   */
  readonly stage: 'laboratory' | 'shares' | 'replaces' | 'hides';
  /** The user has asked to go on in the laboratory with the run that the previous screen showed. */
  readonly takesOverRun?: boolean;
}

export interface Screens {
  current(): OpenScreen;
  /** Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
  /** The address of the user's run while it is set aside, for a reload. It is empty if the tab has had no such run, and null otherwise. */
  readonly storedAddress: { get(): string | null; set(address: string | null): void };
}

const LABORATORY: OpenScreen = { name: '', visit: 0, stage: 'laboratory' };

/** For a session that only ever shows the user's run, such as that of an embed. */
export const ONLY_LABORATORY: Screens = {
  current: () => LABORATORY,
  onChange: () => () => {},
  storedAddress: { get: () => null, set: () => {} },
};
