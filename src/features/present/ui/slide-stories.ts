/** Shows the stories of the rules that a slide links to, one after the other, before the lecture goes on. */

import { useEffect, useMemo } from 'react';
import { currentRoute } from '#page/route.ts';
import type { CatalogueRule } from '#scenario';
import type { Session } from '#session';
import { finishedStory, openRule, passStories, remainingStories, withheldPictures } from '#ui/kit/rules.ts';
import { type DeckPlace, deckPlaceOf, stepPresentedProof } from '#ui/kit/slides.ts';
import { useComparison } from '#ui/kit/stage.tsx';
import { useText } from '#ui/session-context.tsx';
import type { Road } from './show.ts';
import { coversSlide } from './story-road.ts';

export function nextStory(place: DeckPlace | undefined): CatalogueRule | undefined {
  return remainingStories(place)[0];
}

/** Returns a road that goes through a slide's stories before it follows `road`. */
export function useSlideStories(road: Road): Road {
  const text = useText();
  const shownRule = useComparison()?.rule;
  useEffect(() => {
    if (shownRule !== undefined && coversSlide()) passStories([shownRule]);
  }, [shownRule]);
  return useMemo(() => {
    const next = async (session: Session): Promise<void> => {
      const route = currentRoute();
      const rule = nextStory(deckPlaceOf(route));
      if (rule === undefined) return road.next(session);
      if (stepPresentedProof(1)) return;
      await openRule(session, text, rule, 'situation');
      // A story that fails to load must not hold up the lecture.
      if (currentRoute() === route || coversSlide()) passStories([rule]);
    };
    // This takes back one press too many. Going further back leaves out the stories.
    const previous = async (session: Session): Promise<void> => {
      const rule = finishedStory(deckPlaceOf(currentRoute()));
      await (rule === undefined ? road.previous(session) : openRule(session, text, rule, 'harm'));
    };
    return { ...road, next, previous };
  }, [road, text]);
}

/** Goes to the next proof on the slide, or else past the slide's stories: to the pictures that wait for them, or to the next part. */
export function skipAhead(): void {
  const place = deckPlaceOf(currentRoute());
  if (stepPresentedProof('next-proof')) return;
  if (withheldPictures(place).length > 0) passStories(remainingStories(place));
  else place?.deck.open(place.position + 1);
}
