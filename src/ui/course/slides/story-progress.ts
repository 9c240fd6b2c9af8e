/** Tracks which stories of the presented slide are still to come, and which of its pictures wait for them. */
import { create } from 'zustand';
import { onRouteChange } from '#page/route.ts';
import type { CatalogueRule } from '#scenario';
import { RUN_PICTURES, takePictures } from '../lesson/unit/pictures.ts';
import { type DeckPlace, RESUME_DECK } from './deck.ts';
import { storiesOnSlide } from './linked-rules.ts';

interface StoryProgress {
  /** The rules that have been opened or skipped on the current slide. After a reload, it holds only the rule that was open. */
  readonly passed: readonly CatalogueRule[];
  /** The rule that the presenter has just backed out of. */
  readonly rewound?: CatalogueRule;
}

const useProgress = create<StoryProgress>(() => ({ passed: [] }));

onRouteChange((route, previous) => {
  const involvesRule = route.covered !== undefined || previous.covered !== undefined;
  const hasLeftPresent = route.screen !== 'present' && route.data !== RESUME_DECK;
  if (hasLeftPresent || (!involvesRule && route.parameters.item !== previous.parameters.item)) useProgress.setState({ passed: [] }, true);
});

export function passStories(rules: readonly CatalogueRule[]): void {
  useProgress.setState(({ passed }) => ({ passed: [...passed, ...rules] }), true);
}

/** Makes the story the next one again, when the presenter backs out of it. The slide's earlier stories stay passed. */
export function rewindStory(rule: CatalogueRule): void {
  useProgress.setState(({ passed }) => ({ passed: passed.filter((each) => each !== rule), rewound: rule }));
}

/** Returns the slide's story that was passed last. Going backwards through a lecture leaves out the stories. */
export function previousStory(place: DeckPlace | undefined): CatalogueRule | undefined {
  if (place === undefined || place.startsAtEnd) return undefined;
  const rules = storiesOnSlide(place.deck.parts, place.position);
  return rules[rules.length - remainingStories(place).length - 1];
}

/** Returns the rules after the last one that was passed. A presenter who came backwards is already past them all. */
export function remainingStories(place: DeckPlace | undefined, progress = useProgress.getState()): readonly CatalogueRule[] {
  if (place === undefined || place.startsAtEnd) return [];
  const rules = storiesOnSlide(place.deck.parts, place.position);
  const afterPassed = rules.findLastIndex((rule) => progress.passed.includes(rule)) + 1;
  const rewound = rules.findIndex(({ id }) => id === progress.rewound?.id);
  return rules.slice(rewound < 0 ? afterPassed : rewound);
}

/** Returns the names of the slide's pictures that would answer the question of a story that is still to come. */
export function withheldPictures(place: DeckPlace | undefined, progress = useProgress.getState()): readonly string[] {
  const part = place?.deck.parts[place.position];
  if (part === undefined || !('text' in part)) return [];
  const stories = remainingStories(place, progress);
  const names = takePictures(part.text).pictures.map(({ name }) => name);
  return names.filter((name) => stories.some(({ id }) => id === RUN_PICTURES[name]?.answers));
}

export function useWithheldPictures(place: DeckPlace | undefined): readonly string[] {
  return withheldPictures(place, useProgress());
}
