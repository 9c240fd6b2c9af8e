/** In manual mode, a click on a message delivers it, and a click on its cross drops it. A tap selects it, and its bar offers both. */

import { useCallback, useEffect, useRef } from 'react';
import type { Session } from '#session';
import type { MessageId } from '#sim';
import { useSession } from '../../../session-context.tsx';
import { giveCommand, isAllowed } from '../../../state/commands/allowed-commands.ts';
import { stageScene } from '../../../state/stage-scene.ts';

type Choice = 'deliver' | 'drop';

export function canChooseMessage(session: Session, type: Choice, message: MessageId): boolean {
  const { cursor, access } = session.store.getState();
  const { manual, flights } = session.frame(cursor);
  if (manual === undefined || access !== 'write') return false;
  const { takesCommands, challengeRule } = stageScene.get(session);
  if (!takesCommands) return false;
  return (
    flights.some(({ id, status }) => id === message && status !== 'lost') && isAllowed({ type, message }, session.setup(), challengeRule)
  );
}

/** Returns false, and does nothing, if the message cannot be chosen. */
export function chooseMessage(session: Session, type: Choice, message: MessageId): boolean {
  const canChoose = canChooseMessage(session, type, message);
  if (canChoose) void giveCommand(session, { type, message });
  return canChoose;
}

/** `isRepeated`: it is the second click of a double click, or a key that is held down. */
export type SelectMessage = (message: MessageId, isRepeated?: boolean) => void;

/** Returns the handler for a click, a tap or Enter on a message. */
export function useSelectMessage(): SelectMessage {
  const session = useSession();
  const isTouch = useRef(false);
  // Not every browser says in a click what has caused it.
  useEffect(() => {
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    const note = (event: Event): void => {
      isTouch.current = event instanceof PointerEvent && event.pointerType !== 'mouse';
    };
    for (const type of ['pointerdown', 'keydown']) document.addEventListener(type, note, options);
    return () => listening.abort();
  }, []);
  return useCallback(
    (message, isRepeated = false) => {
      // After a delivery, another message may have moved under the pointer.
      if (isRepeated && !isTouch.current && canChooseMessage(session, 'deliver', message)) return;
      session.freeze();
      if (isTouch.current || !chooseMessage(session, 'deliver', message)) session.select({ type: 'message', message });
    },
    [session],
  );
}
