import { isClusterView } from '#scenario';
import { deliverableFlights } from '#sim';
import { useView } from '../../current-view.ts';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { canChooseMessage } from '../../stage/ring/flight/choose-message.ts';
import { useIsTouchScreen } from '../../state/layout.ts';

/** In Manual, says how to deliver or drop one message. Returns undefined unless a message waits and the user may do both. */
export function useManualHint(): string | undefined {
  const session = useSession();
  const { mode } = useText().views;
  const isTouchScreen = useIsTouchScreen();
  const canChoose = useSessionState(({ cursor }) => {
    const frame = session.frame(cursor);
    const oldest = frame.manual === 'waits' ? deliverableFlights(frame)[0] : undefined;
    return oldest !== undefined && canChooseMessage(session, 'deliver', oldest.id) && canChooseMessage(session, 'drop', oldest.id);
  });
  const { name } = useView();
  if (!canChoose || !isClusterView(name)) return undefined;
  return isTouchScreen ? mode.tapHint : mode.clickHint;
}
