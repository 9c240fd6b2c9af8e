/**
 * Tracks which stories of the presented part are still to come. First come those that a slide links to, for which its pictures may wait,
 * and each of them returns to the slide. The part's closing story comes last, and leads on to the next part.
 */
import { create } from 'zustand';
import { onRouteChange } from '#page/route.ts';
import type { CatalogueRule } from '#scenario';
import { RESUME_DECK, RESUME_PRESENTATION } from '../../state/covered-stop.ts';
import { RUN_PICTURES, takePictures } from '../content/pictures/pictures.ts';
import { closingStory, type DeckPlace } from './deck.ts';
import { storiesOnSlide } from './linked-rules.ts';

interface StoryProgress {
  /** The rules that have been opened or skipped on the current slide. After a reload, it holds only the rule that was open. */
  readonly passed: readonly CatalogueRule[];
  /** Set from the end of a story until the next one is opened or skipped. */
  readonly finished?: CatalogueRule;
}

const useProgress = create<StoryProgress>(() => ({ passed: [] }));

onRouteChange((route, previous) => {
  const involvesRule = route.covered !== undefined || previous.covered !== undefined;
  const isResuming = route.data === RESUME_DECK || route.data === RESUME_PRESENTATION;
  const hasLeftPresent = route.screen !== 'present' && !isResuming;
  if (hasLeftPresent || (!involvesRule && route.parameters.item !== previous.parameters.item)) useProgress.setState({ passed: [] }, true);
});

export function passStories(rules: readonly CatalogueRule[]): void {
  useProgress.setState(({ passed }) => ({ passed: [...passed, ...rules] }), true);
}

/** Records that the presenter's keys have left a story: forwards from its harm, or backwards, which makes it due again. */
export function leaveStory(rule: CatalogueRule, direction: 1 | -1): void {
  if (direction === 1) useProgress.setState({ finished: rule });
  else useProgress.setState(({ passed }) => ({ passed: passed.filter((each) => each !== rule) }), true);
}

/** Returns the slide's story if it has just been told to its end. */
export function finishedStory(place: DeckPlace | undefined): CatalogueRule | undefined {
  return place && storiesOnSlide(place.deck.parts, place.position).find((rule) => rule === useProgress.getState().finished);
}

/** True if the part's closing story has just been told to its end. */
export function hasFinishedPart({ deck, position }: DeckPlace): boolean {
  const { finished } = useProgress.getState();
  return finished !== undefined && finished === closingStory(deck.parts[position]);
}

/** Returns the story that is due once the part has shown its last screen. */
export function nextStory(place: DeckPlace | undefined, passed = useProgress.getState().passed): CatalogueRule | undefined {
  const closing = closingStory(place?.deck.parts[place.position]);
  return remainingStories(place, passed)[0] ?? (closing && !passed.includes(closing) ? closing : undefined);
}

/** Returns the linked rules after the last one that was passed. A presenter who came backwards is already past them all. */
export function remainingStories(place: DeckPlace | undefined, passed = useProgress.getState().passed): readonly CatalogueRule[] {
  if (place === undefined || place.startsAtEnd) return [];
  const rules = storiesOnSlide(place.deck.parts, place.position);
  return rules.slice(rules.findLastIndex((rule) => passed.includes(rule)) + 1);
}

/** Returns the names of the slide's pictures that would answer the question of a story that is still to come. */
export function withheldPictures(place: DeckPlace | undefined, passed = useProgress.getState().passed): readonly string[] {
  const part = place?.deck.parts[place.position];
  if (part === undefined || !('text' in part)) return [];
  const stories = remainingStories(place, passed);
  const names = takePictures(part.text).pictures.map(({ name }) => name);
  return names.filter((name) => stories.some(({ id }) => id === RUN_PICTURES[name]?.answers));
}

export function useWithheldPictures(place: DeckPlace | undefined): readonly string[] {
  return withheldPictures(place, useProgress().passed);
}
