/** The invitation to a newcomer, while a healthy cluster plays on, and at the last scene of the first election. */
import type { Invitation } from '#view/step';
import { useFrame, useSession, useSessionState, useText } from '../../session-context.tsx';
import { randomFaults } from '../../state/commands/random-faults.ts';
import { isUntouchedOpening } from '../../state/first-visit.ts';
import { useScene } from '../../state/scenes/scene.ts';
import { narratedRun } from '../../state/steps/step.ts';
import { hasRoomToInvite, invitationAt, offerToJoin } from './choose-invitation.ts';
import type { ShownNarration } from './use-narration.ts';

export function useInvitation(narration: ShownNarration): Invitation | undefined {
  const { outcome } = narration;
  const session = useSession();
  const text = useText();
  const frame = useFrame();
  const isCalm = useSessionState((state) => hasRoomToInvite(narratedRun(session), state, outcome));
  const hasRandomFaults = randomFaults.useValue().isOn;
  const { scene, next } = useScene(frame.number);
  const isOpening = useSessionState((state) => isUntouchedOpening(state) && state.isAutoSpeed);
  const isAtEnd = isOpening && scene?.frame === frame.number && next === undefined;
  const join = offerToJoin(session, frame, narration, text);
  if (join !== undefined) return join;
  if (!(isCalm || isAtEnd) || hasRandomFaults) return undefined;
  const idea = invitationAt(session, frame, outcome, text);
  // The introduction ends here, while heartbeats are all that moves.
  return idea && isCalm && isOpening ? { ...idea, text: text.story.introduction.heartbeats } : idea;
}
