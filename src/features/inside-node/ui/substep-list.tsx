/** For the text view: what happened inside the node in the event shown, a line for each substep. */
import type { FrameNumber } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSetup } from '#ui/session-context.tsx';
import { machineOf } from '../core/index.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { stepSentence } from '../view/index.ts';
import { useEventInside } from './place.ts';

export function SubstepList({ number }: { readonly number: FrameNumber }) {
  const session = useSession();
  const setup = useSetup();
  const text = useWords(INSIDE_WORDS);
  const frame = session.frame(number);
  const { node, steps, reading } = useEventInside(frame, machineOf(frame));
  if (steps.length === 0) return null;
  const title = text.inside.told(node);
  return (
    <section aria-label={title}>
      <h3>{title}</h3>
      <ul>
        {steps.map((_step, i) => {
          const { what, why } = stepSentence(steps, i, frame, text, setup.asyncStorageWrites, reading?.trace);
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: steps have no name but their place.
            <li key={i}>{text.screen.sentences([what, why])}</li>
          );
        })}
      </ul>
    </section>
  );
}
