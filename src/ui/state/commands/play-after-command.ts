/** Decides whether a command starts playback. No control decides this for itself. */
import type { Session } from '#session';
import type { Command } from '#sim';
import { hasMoreDetail } from '../layout.ts';
import { stageScene } from '../stage-scene.ts';
import { isDrawing } from '../tools/drawing-tool.ts';
import { freePlayStart } from './free-play.ts';

/** Returns true while a lesson shows its own run. The lesson reacts to the first command itself, by pausing or by going on. */
export function isOnLessonScript(session: Session): boolean {
  const { isGuided, challengeRule } = stageScene.get(session);
  return isGuided && challengeRule === null && freePlayStart(session) === undefined;
}

/** After a command the run plays on, so that its effect is seen. If the user has paused the run, it stays paused. */
export function playAfterCommand(session: Session, commands: readonly Command[]): void {
  const { playing, isStepping, cursor } = session.store.getState();
  if (playing || isStepping || session.frame(cursor).manual !== undefined) return;
  if (commands.some((command) => needsNoPlayback(session, command))) return;
  if (commands.some(isOfTerminal) || !leavesPlayToUser(session)) session.play();
}

/** The switch between Timed and Manual has no effect to show, and a local read is answered at once. Every read of raftexample is local. */
function needsNoPlayback(session: Session, command: Command): boolean {
  const isLocalRead = command.type === 'request' && command.op.type === 'get' && Boolean(command.op.local ?? session.setup().raftexample);
  return command.type === 'manual' || isLocalRead;
}

/** A terminal that does not answer looks broken, so its commands start playback on every screen. */
function isOfTerminal({ type }: Command): boolean {
  return type === 'run' || type === 'interrupt';
}

function leavesPlayToUser(session: Session): boolean {
  return isDrawing(session) || hasMoreDetail(session) || !stageScene.get(session).playsAfterCommands;
}
