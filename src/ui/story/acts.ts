/** What the buttons on the stage do, and whether they can. */
import type { Session } from '#session';
import { type Command, type Frame, leaderOf } from '#sim';
import { isolateCommand } from '#view/network';
import { isDown, type StageAct, writeCommand } from '#view/story';
import { dropDrawingTool, toggleDrawingTool } from '../stage/network/drawing-tool.ts';
import type { ChallengeRule } from '../state/open-lesson.ts';

/** The command of an act now; undefined when it can do nothing, or is not one command. */
export function commandOf(act: StageAct, frame: Frame, done: readonly Command[]): Command | undefined {
  const leader = leaderOf(frame);
  switch (act) {
    case 'write': {
      const asked = leader ?? frame.nodes.find(({ health }) => health === 'up');
      return asked && writeCommand(asked.id, done);
    }
    case 'crash':
      return leader && { type: 'crash', node: leader.id };
    case 'isolate':
      return leader && isolateCommand(frame, leader.id);
    case 'heal':
      return frame.links.length > 0 ? { type: 'heal-all' } : undefined;
    case 'restart': {
      const down = frame.nodes.find(isDown);
      return down && { type: 'restart', node: down.id };
    }
    default:
      return undefined;
  }
}

/** `rule`: that of the open challenge, which may forbid the command. */
export function isPossible(act: StageAct, frame: Frame, rule: ChallengeRule | null = null): boolean {
  if (act === 'partition') return frame.nodes.length > 1 && (rule?.({ type: 'partition', groups: [] }) ?? true);
  const command = commandOf(act, frame, []);
  return command !== undefined && (rule?.(command) ?? true);
}

export function doAct(session: Session, act: StageAct, playsOn = true): void {
  if (act === 'partition') return toggleDrawingTool(session);
  dropDrawingTool(session);
  const command = commandOf(act, session.frame(session.store.getState().cursor), commandsOf(session));
  if (command === undefined) return;
  void session.act(command).then(() => playsOn && session.play());
}

export function commandsOf(session: Session): readonly Command[] {
  return session.scenario().acts.map(({ command }) => command);
}
