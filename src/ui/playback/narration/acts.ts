/** Runs the actions of the stage's buttons. */
import type { Session } from '#session';
import type { Command } from '#sim';
import type { StageAct } from '#view/step';
import { type Action, isEnabled, runAction } from '../../actions/action.ts';
import { actionContext } from '../../actions/context.ts';
import { dropDrawingTool } from '../../actions/drawing-tool.ts';
import { perform } from '../../actions/perform.ts';
import { STAGE_ACTIONS } from '../../actions/stage-actions.ts';

export function doAct(session: Session, act: StageAct, playsOn = true): void {
  runAndPlay(session, STAGE_ACTIONS[act], playsOn);
}

/** `playsOn`: starts playback after the command, to show its effect, unless the user is stepping by hand. */
export function runAndPlay(session: Session, action: Action, playsOn: boolean): void {
  const context = actionContext(session);
  if (!('command' in action) || !isEnabled(action, context)) return runAction(action, context);
  dropDrawingTool(session);
  const startsPlayback = playsOn && !context.state.isStepping && context.frame.manual === undefined;
  void perform(session, action.command(context) as Command).then(() => startsPlayback && session.play());
}
