/** Shows the stories of a part of a lecture, one after the other, before the lecture goes on. */

import { useEffect, useLayoutEffect, useMemo } from 'react';
import { currentRoute, useRoute } from '#page/route.ts';
import type { Session } from '#session';
import { finishedStory, hasFinishedPart, nextStory, openRule, passStories, remainingStories, withheldPictures } from '#ui/kit/rules.ts';
import { closingStory, deckPlaceOf, stepPresentedProof } from '#ui/kit/slides.ts';
import { useComparison } from '#ui/kit/stage.tsx';
import { useText } from '#ui/session-context.tsx';
import type { Catalogue } from '#view/text';
import { currentPresentation } from './presentation.ts';
import { isAtLastStop } from './presented-lesson.ts';
import type { SceneNavigator } from './show.ts';
import { coversSlide } from './story-navigator.ts';

/** Opens the next part as soon as a closing story has ended, so that the class does not see the last screen again. */
function useLeavingAfterStory(): void {
  const place = deckPlaceOf(useRoute());
  useLayoutEffect(() => {
    if (place === undefined || !hasFinishedPart(place)) return;
    currentPresentation().leftAfterStory = place.position;
    place.deck.open(place.position + 1);
  }, [place]);
}

/** Goes back by one screen. That is the harm of a closing story if the previous press has left it. */
async function goBack(session: Session, text: Catalogue, sceneNavigator: SceneNavigator): Promise<void> {
  const { leftAfterStory } = currentPresentation();
  currentPresentation().leftAfterStory = undefined;
  await sceneNavigator.previous(session);
  const place = deckPlaceOf(currentRoute());
  const rule = closingStory(place?.deck.parts[place.position]);
  if (rule === undefined || place?.position !== leftAfterStory) return;
  await sceneNavigator.ready(session);
  await openRule(session, text, rule, 'harm');
}

/** Returns a navigator that goes through a slide's stories before it follows `sceneNavigator`. */
export function useSlideStories(sceneNavigator: SceneNavigator): SceneNavigator {
  const text = useText();
  const shownRule = useComparison()?.rule;
  useEffect(() => {
    if (shownRule !== undefined && coversSlide()) passStories([shownRule]);
  }, [shownRule]);
  useLeavingAfterStory();
  return useMemo(() => {
    const next = async (session: Session): Promise<void> => {
      const route = currentRoute();
      const rule = nextStory(deckPlaceOf(route));
      currentPresentation().leftAfterStory = undefined;
      if (rule === undefined || !isAtLastStop(session)) return sceneNavigator.next(session);
      if (stepPresentedProof(1)) return;
      await openRule(session, text, rule, 'situation');
      // A story that fails to load must not hold up the lecture.
      if (currentRoute() === route || coversSlide()) passStories([rule]);
    };
    // This takes back one press too many. Going further back leaves out the stories.
    const previous = async (session: Session): Promise<void> => {
      const rule = finishedStory(deckPlaceOf(currentRoute()));
      await (rule === undefined ? goBack(session, text, sceneNavigator) : openRule(session, text, rule, 'harm'));
    };
    return { ...sceneNavigator, next, previous };
  }, [sceneNavigator, text]);
}

/** Goes to the next proof on the slide, or else past the slide's stories: to the pictures that wait for them, or to the next part. */
export function skipAhead(): void {
  const place = deckPlaceOf(currentRoute());
  if (stepPresentedProof('next-proof')) return;
  if (withheldPictures(place).length > 0) passStories(remainingStories(place));
  else place?.deck.open(place.position + 1);
}
