/** The functions by which an open challenge replaces two of the laboratory's actions, for their keys and their buttons alike. */
import { sessionState } from '../run-state.ts';

interface ChallengeControls {
  /** Undefined outside a challenge. */
  readonly history: { readonly canUndo: () => boolean; readonly undo: () => Promise<void> } | undefined;
  /** Defined only while a goal that must last for some time is being held. */
  readonly skipToVerdict: (() => Promise<void>) | undefined;
}

export const NO_CHALLENGE_CONTROLS: ChallengeControls = { history: undefined, skipToVerdict: undefined };

export const challengeControls = sessionState(NO_CHALLENGE_CONTROLS);
