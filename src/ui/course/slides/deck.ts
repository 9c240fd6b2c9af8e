/** A deck: the parts of a lecture, as Present shows them. The route's data carries the place in it. */
import type { Route } from '#page/route.ts';
import { type CatalogueRule, ruleById } from '#scenario';
import type { QuestionEdition } from '../content/runs/plain-questions.ts';

/** `story` is the id of the rule whose story follows the part's last screen. */
export type DeckPart = { readonly title: string; readonly notes: string; readonly story?: string | undefined } & (
  | { readonly type: 'title' | 'slide'; readonly text: string }
  | { readonly type: 'experiment'; readonly experiment: string }
  | { readonly type: 'lesson'; readonly source: string; readonly edition: QuestionEdition }
);

export type LessonPart = Extract<DeckPart, { readonly type: 'lesson' }>;

export interface Deck {
  readonly title: string;
  /** The first is the title slide. */
  readonly parts: readonly DeckPart[];
  /** Opens a part, in Present if that is open. Has no effect if there is no such part. */
  readonly open: (position: number, startsAtEnd?: boolean) => void;
}

export interface DeckPlace {
  readonly deck: Deck;
  readonly position: number;
  /** The presenter came backwards, so a lesson opens at its last scene. */
  readonly startsAtEnd: boolean;
}

/** A lesson carries its place in its host; any other part is opened with the data `{ place }`. */
export function deckPlaceOf({ data }: Route): DeckPlace | undefined {
  const { host, place } = Object(data);
  return host?.place ?? place;
}

export function closingStory(part: DeckPart | undefined): CatalogueRule | undefined {
  return part?.story === undefined ? undefined : ruleById(part.story);
}
