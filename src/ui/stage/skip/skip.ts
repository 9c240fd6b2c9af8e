/** Skips repetition, such as one failed election after another, in a replay and between two scenes of a user's lesson. */
import { isPaced, type Session } from '#session';
import type { Frame, FrameNumber } from '#sim';
import { runState } from '../../state/run-state.ts';
import { ownScenesOf } from '../../state/scenes/own-scenes.ts';

/** A way repeats itself if it has more than `steps` steps and at least `terms` new terms. A lesson skips any way of more than `any` steps. */
export const REPETITION = { any: 400, steps: 120, terms: 3 } as const;

export interface Skip {
  readonly from: FrameNumber;
  readonly to: FrameNumber;
  /** The number of terms that begin on the way. */
  readonly terms: number;
  readonly isDone: boolean;
}

/** The skip that is under way, or has just ended. */
export const skipState = runState<{ readonly skip: Skip | undefined }>({ skip: undefined });

export function highestTerm(frame: Frame | undefined): number {
  return Math.max(0, ...(frame?.nodes ?? []).map(({ term }) => term));
}

/** Goes to a frame without playing. `target` is that frame, which the session may not have computed yet. */
export async function skipTo(session: Session, target: Frame, jump = (): Promise<void> => session.runTo(target.number)): Promise<void> {
  const { cursor } = session.store.getState();
  const skip = { from: cursor, to: target.number, terms: highestTerm(target) - highestTerm(session.frame(cursor)), isDone: false };
  skipState.set(session, { skip });
  await jump();
  if (skipState.get(session).skip !== skip) return;
  skipState.set(session, { skip: session.store.getState().cursor === target.number ? { ...skip, isDone: true } : undefined });
}

/** Makes playback of the user's recorded commands skip to a scene's outcome once it repeats itself. Returns a function that ends this. */
export function skipInReplays(session: Session): () => void {
  return session.store.subscribe(({ cursor, playing }, before) => {
    const target = playing && before.playing && cursor > before.cursor ? endOfRepetition(session, before.cursor, cursor) : undefined;
    if (target === undefined) return;
    queueMicrotask(async () => {
      const { playing: isStillPlaying, narration } = session.store.getState();
      // The store can report one crossing twice.
      if (!isStillPlaying) return;
      const stopsAtScene = narration.comingScene !== null;
      // Playback takes the last step itself, and so holds or pauses at the outcome as usual.
      await skipTo(session, session.frame(target - 1));
      session.play(undefined, { isByUser: true, stopsAtScene });
    });
  });
}

/** Returns a step only as playback crosses the start of the repetition, so a user who starts later sees every term. */
function endOfRepetition(session: Session, from: FrameNumber, to: FrameNumber): FrameNumber | undefined {
  const state = session.store.getState();
  const termAt = (step: FrameNumber): number => highestTerm(session.frame(step));
  if (state.head - to <= REPETITION.steps || !isPaced(state) || termAt(to) === termAt(from)) return undefined;
  const scenes = ownScenesOf(session);
  const scene = scenes?.at(to);
  if (scene === undefined) return undefined;
  const end = scenes?.stepOf(scene) ?? state.head;
  const lastPlayedTerm = termAt(scene.commands.at(-1)?.frame ?? scene.start) + REPETITION.terms;
  const repeats = end - to > REPETITION.steps && termAt(from) < lastPlayedTerm && termAt(to) >= lastPlayedTerm;
  // Playback must stop at a breakpoint and at a violation.
  const mayStop = state.breakpoints.some(({ on }) => on) || session.frame(end).violations.length > session.frame(to).violations.length;
  return repeats && !mayStop ? end : undefined;
}
