/** Moving by scenes, both the scenario's and those of the user's commands. */
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { runState } from '../../state/run-state.ts';
import { authoredScenesOf, ownScenesOf, reachedStep, replayStart } from '../../state/scenes/own-scenes.ts';

function nextAuthoredScene(session: Session): FrameNumber | undefined {
  const { cursor } = session.store.getState();
  return authoredScenesOf(session).find(({ frame }) => frame > cursor)?.frame;
}

export function hasNextScene(session: Session): boolean {
  const { cursor, head } = session.store.getState();
  // A manual run settles only through the user's deliveries.
  const waitsForUser = cursor === head && session.frame(cursor).manual !== undefined;
  return nextAuthoredScene(session) !== undefined || (!waitsForUser && ownScenesOf(session)?.after(cursor) !== undefined);
}

/** Plays without end if no scene follows. */
export function playToNextScene(session: Session): void {
  const frame = nextAuthoredScene(session);
  session.play(frame, { stopsAtScene: frame === undefined && hasNextScene(session) });
}

/** The scene of the scenario to which Next scene was last asked to play. */
const awaitedScene = runState<{ readonly frame?: FrameNumber | undefined }>({});

/** Plays to the next scene. A second press on the way to a scene of the scenario skips the rest of the way, as in Present. */
export function playOrSkipToNextScene(session: Session): void {
  const frame = nextAuthoredScene(session);
  const isOnTheWay = session.store.getState().playing && frame !== undefined && frame === awaitedScene.get(session).frame;
  awaitedScene.set(session, { frame });
  if (!isOnTheWay) playToNextScene(session);
  else {
    session.pause();
    void runToScene(session, frame);
  }
}

export function replay(session: Session): void {
  const step = replayStart(session) ?? 0;
  session.seek(step);
  reachedStep.set(session, { step });
  session.play(undefined, { isByUser: true });
}

/** A run stops at a violated property, but a scene may lie beyond it. */
export async function runToScene(session: Session, frame: FrameNumber): Promise<void> {
  const { violations } = session.frame(session.store.getState().cursor);
  await session.runTo(frame);
  const { cursor } = session.store.getState();
  if (cursor < frame && session.frame(cursor).violations.length > violations.length) await runToScene(session, frame);
}

/** Goes to the last scene of the user's commands, and makes the events that it still needs to settle. */
export async function runToLastScene(session: Session): Promise<void> {
  const lastStep = (): FrameNumber | undefined => {
    const scenes = ownScenesOf(session);
    const last = scenes?.all().at(-1);
    return last && scenes?.stepOf(last);
  };
  const { head } = session.store.getState();
  session.seek(lastStep() ?? head);
  if (lastStep() !== undefined || session.frame(head).manual !== undefined) return;
  await session.runUntil({ name: 'outcome', happens: () => lastStep() !== undefined });
}

/** Returns the step of the nearest scene of commands in a direction, as far as it is known. */
export function adjacentOwnScene(session: Session, step: FrameNumber, direction: 1 | -1): FrameNumber | undefined {
  const scenes = ownScenesOf(session);
  if (scenes === undefined) return undefined;
  const all = scenes.all();
  const scene = direction === 1 ? scenes.after(step) : all[(scenes.after(step - 1)?.position ?? all.length) - 1];
  return scene && scenes.stepOf(scene);
}

/** Makes a move, but stops at the first scene of commands on its way. */
export async function stopAtOwnScenes(session: Session, direction: 1 | -1, move: () => Promise<void>): Promise<void> {
  const { cursor: start, runId } = session.store.getState();
  await move();
  const now = session.store.getState();
  const scene = now.runId === runId ? adjacentOwnScene(session, start, direction) : undefined;
  if (scene !== undefined && (now.cursor - scene) * direction > 0) session.seek(scene);
}
