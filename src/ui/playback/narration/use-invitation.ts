/** The invitation to a newcomer, while a healthy cluster plays on, and at the last scene of the first election. */
import type { Invitation, OutcomeText } from '#view/step';
import { useFrame, useSession, useSessionState, useText } from '../../session-context.tsx';
import { isUntouchedOpening } from '../../state/first-visit.ts';
import { randomFaults } from '../../state/random-faults.ts';
import { useScene } from '../../state/scene.ts';
import { narratedRun } from '../../state/step.ts';
import { hasRoomToInvite, invitationAt } from './choose-invitation.ts';

/** `outcome` is the one that the narration shows. */
export function useInvitation(outcome: OutcomeText | undefined): Invitation | undefined {
  const session = useSession();
  const text = useText();
  const frame = useFrame();
  const isCalm = useSessionState((state) => hasRoomToInvite(narratedRun(session), state, outcome));
  const hasRandomFaults = randomFaults.useValue().isOn;
  const { scene, next } = useScene(frame.number);
  const isOpening = useSessionState((state) => isUntouchedOpening(state) && state.byMeaning);
  const isAtEnd = isOpening && scene?.frame === frame.number && next === undefined;
  if (!(isCalm || isAtEnd) || hasRandomFaults) return undefined;
  const idea = invitationAt(session, frame, outcome, text);
  // The introduction ends here, while heartbeats are all that moves.
  return idea && isCalm && isOpening ? { ...idea, text: text.story.introduction.heartbeats } : idea;
}
