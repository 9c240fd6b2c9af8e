/** Shows the stories of the rules that a slide links to, one after the other, before the lecture goes on. */
import { useEffect, useMemo } from 'react';
import { currentRoute, onRouteChange } from '#page/route.ts';
import type { CatalogueRule } from '#scenario';
import type { Session } from '#session';
import { openRule, storiesOnSlide } from '#ui/kit/rules.ts';
import { type DeckPlace, deckPlaceOf, RESUME_DECK, stepPresentedProof } from '#ui/kit/slides.ts';
import { useComparison } from '#ui/kit/stage.tsx';
import { useText } from '#ui/session-context.tsx';
import type { Road } from './show.ts';
import { coversSlide } from './story-road.ts';

/** The rules that have been opened over the current slide. After a reload, it holds only the rule that was open. */
const opened = new Set<CatalogueRule>();

onRouteChange((route, previous) => {
  const involvesRule = route.covered !== undefined || previous.covered !== undefined;
  const hasLeftPresent = route.screen !== 'present' && route.data !== RESUME_DECK;
  if (hasLeftPresent || (!involvesRule && route.parameters.item !== previous.parameters.item)) opened.clear();
});

/** Returns the rule after the last one that was opened. A presenter who came backwards is already past them all. */
export function nextStory(place: DeckPlace | undefined): CatalogueRule | undefined {
  if (place === undefined || place.startsAtEnd) return undefined;
  const rules = storiesOnSlide(place.deck.parts, place.position);
  return rules[rules.findLastIndex((rule) => opened.has(rule)) + 1];
}

/** Returns a road whose `next` goes through a slide's stories before it follows `road`. */
export function useSlideStories(road: Road): Road {
  const text = useText();
  const shownRule = useComparison()?.rule;
  useEffect(() => {
    if (shownRule !== undefined && coversSlide()) opened.add(shownRule);
  }, [shownRule]);
  return useMemo(() => {
    const next = async (session: Session): Promise<void> => {
      const rule = nextStory(deckPlaceOf(currentRoute()));
      if (rule === undefined) return road.next(session);
      if (stepPresentedProof(1)) return;
      // A story that fails to load must not hold up the lecture.
      opened.add(rule);
      await openRule(session, text, rule, 'situation');
    };
    return { ...road, next };
  }, [road, text]);
}

/** Goes to the next proof on the slide, or else past the slide's stories to the next part. */
export function skipAhead(): void {
  const place = deckPlaceOf(currentRoute());
  if (!stepPresentedProof('next-proof')) place?.deck.open(place.position + 1);
}
