/** An outcome above a slide's picture, in the place of the narration. */
import type { ReactNode } from 'react';
import { OutcomeBlock, RemedyButton } from '#ui/kit/stage.tsx';
import type { OutcomeText, StepSentences } from '#view/step';

/** Returns the outcome of a step if it has lines to show. */
export function outcomeWithLines({ outcome }: StepSentences): OutcomeText | undefined {
  return outcome?.lines.length ? outcome : undefined;
}

export function SlideOutcome({ outcome }: { readonly outcome: OutcomeText }): ReactNode {
  return <OutcomeBlock outcome={outcome} buttons={outcome.remedy && <RemedyButton remedy={outcome.remedy} />} />;
}
