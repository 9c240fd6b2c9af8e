import { useEffect } from 'react';
import { type DeckPlace, useExperiments } from '#ui/kit/slides.ts';
import { useSessionState } from '#ui/session-context.tsx';

/** Computes the experiment in the lecture's next part, so that its slide opens with a result. It waits while a run plays. */
export function NextExperiment({ place }: { readonly place: DeckPlace }): null {
  const part = place.deck.parts[place.position + 1];
  const experiment = part?.type === 'experiment' ? part.experiment : undefined;
  const slides = useExperiments(experiment !== undefined);
  const isAtRest = useSessionState(({ playing, status }) => !playing && status === 'ready');
  useEffect(() => (isAtRest && experiment !== undefined ? slides?.prepare?.(experiment) : undefined), [slides, experiment, isAtRest]);
  return null;
}
