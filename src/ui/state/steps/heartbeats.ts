/** Whether heartbeats are listed and labelled. */
import type { Session } from '#session';
import { useSession } from '../../session-context.tsx';
import { sessionState } from '../run-state.ts';

const heartbeats = sessionState({ shown: false });

export function useHeartbeats(): [boolean, (shown: boolean) => void] {
  const session = useSession();
  return [heartbeats.useValue().shown, (shown) => heartbeats.set(session, { shown })];
}

export function toggleHeartbeats(session: Session): void {
  heartbeats.set(session, ({ shown }) => ({ shown: !shown }));
}
