/** Tracks which stories of the presented slide are still to come, and which of its pictures wait for them. */
import { create } from 'zustand';
import { onRouteChange } from '#page/route.ts';
import type { CatalogueRule } from '#scenario';
import { RUN_PICTURES, takePictures } from '../lesson/unit/pictures.ts';
import { type DeckPlace, RESUME_DECK } from './deck.ts';
import { storiesOnSlide } from './linked-rules.ts';

/** The rules that have been opened or skipped on the current slide. After a reload, it holds only the rule that was open. */
const usePassed = create<readonly CatalogueRule[]>(() => []);

onRouteChange((route, previous) => {
  const involvesRule = route.covered !== undefined || previous.covered !== undefined;
  const hasLeftPresent = route.screen !== 'present' && route.data !== RESUME_DECK;
  if (hasLeftPresent || (!involvesRule && route.parameters.item !== previous.parameters.item)) usePassed.setState([], true);
});

export function passStories(rules: readonly CatalogueRule[]): void {
  usePassed.setState((passed) => [...passed, ...rules], true);
}

/** Returns the rules after the last one that was passed. A presenter who came backwards is already past them all. */
export function remainingStories(place: DeckPlace | undefined, passed = usePassed.getState()): readonly CatalogueRule[] {
  if (place === undefined || place.startsAtEnd) return [];
  const rules = storiesOnSlide(place.deck.parts, place.position);
  return rules.slice(rules.findLastIndex((rule) => passed.includes(rule)) + 1);
}

/** Returns the names of the slide's pictures that would answer the question of a story that is still to come. */
export function withheldPictures(place: DeckPlace | undefined, passed = usePassed.getState()): readonly string[] {
  const part = place?.deck.parts[place.position];
  if (part === undefined || !('text' in part)) return [];
  const stories = remainingStories(place, passed);
  const names = takePictures(part.text).pictures.map(({ name }) => name);
  return names.filter((name) => stories.some(({ id }) => id === RUN_PICTURES[name]?.answers));
}

export function useWithheldPictures(place: DeckPlace | undefined): readonly string[] {
  return withheldPictures(place, usePassed());
}
