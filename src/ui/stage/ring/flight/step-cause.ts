/** The cause of the step that is drawn: a message that has arrived, or a timer, a disk write or a command at a node. */
import { useCallback } from 'react';
import type { Flight } from '#sim';
import { type MarkOf, marksOf } from '#view/step';
import { useSession } from '../../../session-context.tsx';
import { arrival } from '../../../state/steps/arrival.ts';
import { useMarks } from '../../../state/steps/step.ts';

interface StepCause {
  readonly cause: Flight | undefined;
  readonly trigger: MarkOf<'trigger'> | undefined;
}

/** The previous step's cause leaves as soon as the next message begins to arrive. */
export function useStepCause(): StepCause {
  const marks = useMarks();
  const shown = arrival.useValue().flight === undefined ? marks : [];
  return { cause: marksOf(shown, 'cause')[0]?.flight, trigger: marksOf(shown, 'trigger')[0] };
}

/** Returns a function that shows the fields of the message that has caused the step. */
export function useSelectCause(): () => void {
  const session = useSession();
  const message = useStepCause().cause?.id;
  return useCallback(() => {
    if (message !== undefined) session.select({ type: 'message', message });
  }, [session, message]);
}
