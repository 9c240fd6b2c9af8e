/** The buttons that invite a newcomer to go on. They stand after the text, where no other button was a moment ago. */
import type { ReactNode } from 'react';
import { navigate } from '#page/route.ts';
import { actText, type Invitation } from '#view/step';
import { obstacleTo } from '../../actions/action.ts';
import { actionContext } from '../../actions/context.ts';
import { STAGE_ACTIONS } from '../../actions/stage-actions.ts';
import { Button } from '../../controls/button.tsx';
import { useFrame, useSession, useText } from '../../session-context.tsx';
import { giveCommand } from '../../state/commands/allowed-commands.ts';
import { useLesson } from '../../state/open-lesson.ts';
import { doAct } from './acts.ts';

export function InvitationButtons({ idea: { act, offersCourse, atSite } }: { readonly idea: Invitation }): ReactNode {
  const session = useSession();
  const text = useText();
  const frame = useFrame();
  const isInLesson = useLesson().open !== null;
  const obstacle = act && obstacleTo(STAGE_ACTIONS[act], actionContext(session));
  const whyNot = obstacle && text.network.menu.whyNot[obstacle];
  return (
    <>
      {act !== undefined && (
        <Button
          kind="strong"
          data-moves-run="play"
          disabled={whyNot !== undefined}
          title={whyNot}
          onClick={() => (atSite ? void giveCommand(session, ...atSite.commands) : doAct(session, act))}
        >
          {atSite?.label ?? actText(text, act, frame)}
        </Button>
      )}
      {offersCourse && !isInLesson && (
        <Button kind={act === undefined ? 'strong' : 'quiet'} data-needs-page="" onClick={() => navigate({ screen: 'learn' })}>
          {text.story.try.course}
        </Button>
      )}
    </>
  );
}
