/** An outcome above a slide's picture, in the place of the narration. */
import type { ComponentProps, ReactNode } from 'react';
import { OutcomeBlock, RemedyButton, StepAnnouncer } from '#ui/kit/stage.tsx';
import type { OutcomeText, StepSentences } from '#view/step';

/** Returns the outcome of a step if it has lines to show. */
export function outcomeWithLines({ outcome }: StepSentences): OutcomeText | undefined {
  return outcome?.lines.length ? outcome : undefined;
}

export function SlideOutcome({ outcome }: { readonly outcome: OutcomeText }): ReactNode {
  return <OutcomeBlock outcome={outcome} buttons={outcome.remedy && <RemedyButton remedy={outcome.remedy} />} />;
}

/** Speaks the outcome if the slide shows one, and otherwise the headline and the given sentences. */
export function SlideNarrationAnnouncer({ narration, sentences }: ComponentProps<typeof StepAnnouncer>): ReactNode {
  const outcome = outcomeWithLines(narration);
  const { headline } = outcome ?? narration;
  return <StepAnnouncer narration={narration} headline={headline.text} sentences={outcome ? [outcome.gist?.text.text] : sentences} />;
}
