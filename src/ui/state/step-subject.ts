/** The node and the log cell that the sentence under the stage is about. */
import { type StepSubject, subjectOf } from '#view/story';
import { useSession, useSessionState } from '../session-context.tsx';
import { useShownFrame } from './shown-frame.ts';

const NO_SUBJECT: StepSubject = { node: undefined, index: undefined };

/** During playback only a held headline about one event has a subject, because a mark that followed every event would flicker. */
export function useStepSubject(): StepSubject {
  const session = useSession();
  const step = useSessionState(({ playing, byMeaning, cursor, telling: { moment, calm, isPast } }) => {
    if (!playing) return cursor;
    return byMeaning && !calm && !isPast && moment?.parts.length === 1 && moment.type !== 'vote' ? moment.frame : 0;
  });
  const [{ number }] = useShownFrame(step);
  return number === 0 ? NO_SUBJECT : subjectOf(session, number);
}
