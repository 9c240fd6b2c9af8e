import { isClusterView } from '#scenario';
import { deliverableFlights } from '#sim';
import { useView } from '../../current-view.ts';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { canChooseMessage } from '../../stage/ring/flight/choose-message.ts';
import { useIsTouchScreen } from '../../state/layout.ts';
import { useChallengeRule } from '../../state/stage-scene.ts';

/** Returns true if the picture shows a message that waits in Manual, and the user may both deliver and drop it. */
export function useHasWaitingMessage(): boolean {
  const session = useSession();
  const canChoose = useSessionState(({ cursor }) => {
    const frame = session.frame(cursor);
    const oldest = frame.manual === 'waits' ? deliverableFlights(frame)[0] : undefined;
    return oldest !== undefined && canChooseMessage(session, 'deliver', oldest.id) && canChooseMessage(session, 'drop', oldest.id);
  });
  const { name } = useView();
  return canChoose && isClusterView(name);
}

/** Says how to deliver or drop a waiting message. Returns undefined if there is none, and in a challenge, which has its own advice. */
export function useManualHint(): string | undefined {
  const { mode } = useText().views;
  const isTouchScreen = useIsTouchScreen();
  const isChallenge = useChallengeRule() !== null;
  if (!useHasWaitingMessage() || isChallenge) return undefined;
  return isTouchScreen ? mode.tapHint : mode.clickHint;
}
