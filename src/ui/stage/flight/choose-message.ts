/** In manual mode, a click on a message delivers it, and a click on its cross drops it. */
import type { Session } from '#session';
import type { MessageId } from '#sim';
import { isAllowed } from '../../state/allowed-commands.ts';
import { allowsFreePlay } from '../../state/free-play.ts';
import { challengeRule, openedLesson } from '../../state/open-lesson.ts';

type Choice = 'deliver' | 'drop';

export function canChooseMessage(session: Session, type: Choice, message: MessageId): boolean {
  const { cursor, access } = session.store.getState();
  const { manual, flights } = session.frame(cursor);
  if (manual === undefined || access !== 'write') return false;
  const lesson = openedLesson();
  if (lesson !== null && lesson.kind !== 'challenges' && !allowsFreePlay(lesson)) return false;
  return (
    flights.some(({ id, status }) => id === message && status !== 'lost') && isAllowed({ type, message }, session.setup(), challengeRule())
  );
}

/** Returns false, and does nothing, if the message cannot be chosen. */
export function chooseMessage(session: Session, type: Choice, message: MessageId): boolean {
  const canChoose = canChooseMessage(session, type, message);
  if (canChoose) void session.act({ type, message });
  return canChoose;
}
