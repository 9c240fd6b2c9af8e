/** Asks why something does not happen; the answer stands in the panel "Why". For any panel that shows something missing. */

import { WHY_WORDS } from '#view/text';
import type { Question } from '#view/why';
import { questionText } from '#view/why';
import { TextButton } from '../../controls/button.tsx';
import { useWords } from '../../feature-text.ts';
import { useFrame, useSession } from '../../session-context.tsx';
import { askWhyNot, useHasKnownRules } from '../../state/steps/asking.ts';

export function WhyNotButton({ question }: { readonly question: Question }) {
  const text = useWords(WHY_WORDS);
  const session = useSession();
  const frame = useFrame();
  if (!useHasKnownRules()) return null;
  const full = questionText(text, frame, question);
  return (
    <TextButton title={full} onClick={() => askWhyNot(session, question)}>
      {text.why.not.short[question.type]} <span className="hidden-text">{full}</span>
    </TextButton>
  );
}
