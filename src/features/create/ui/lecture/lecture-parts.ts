/** Turns a lecture into a deck, and opens its parts. Position 0 is the title slide. */
import { currentRoute, navigate, type RouteParameters } from '#page/route.ts';
import { titleOf } from '#page/work/drafts.ts';
import { courseFile, ownLessonId, presetWords, readScenarioFile, saidIn } from '#scenario';
import { leaveLesson, type OpenLesson, openLessonSource } from '#ui/kit/lesson.ts';
import { present } from '#ui/kit/screens.ts';
import type { Deck, DeckPart, DeckPlace, QuestionEdition } from '#ui/kit/slides.ts';
import type { CreateText } from '../../text/index.ts';
import { type Lecture, type Part, sourceOf } from './lecture.ts';
import { plannedMinutes } from './part-preview.ts';
import { questionEditions } from './question-edition.ts';

export interface LectureDeck extends Deck {
  /** The parameters of the lecture's screen. */
  readonly parameters: RouteParameters;
  /** Starts Present at a part. */
  readonly present: (position: number) => void;
  /** The part at which this tab last presented the lecture, unless that was its title slide. */
  readonly leftAt: () => number | undefined;
}

let lastPresented: { readonly lecture: string; readonly position: number } | undefined;

function lectureKey({ id, lecture, unit }: RouteParameters): string {
  return JSON.stringify([id, lecture, unit]);
}

export function partTitle({ language }: CreateText, part: Part): string {
  if (part.type === 'slide' || part.type === 'experiment') return part.title;
  if (part.type === 'own') {
    const read = language === 'en' ? undefined : readScenarioFile(part.source);
    return read?.ok ? saidIn(read.file.title, read.file, language) : titleOf(part.source);
  }
  const file = part.type === 'course' ? courseFile(part.id) : undefined;
  return file === undefined ? (presetWords(part.id, language)?.title ?? part.id) : saidIn(file.title, file, language);
}

/** True if the part names a built-in file that this version lacks. */
export function isUnknown(part: Part): boolean {
  return (part.type === 'course' || part.type === 'preset') && sourceOf(part) === undefined;
}

function deckPartOf(text: CreateText, part: Part, edition: QuestionEdition): DeckPart {
  const common = { title: partTitle(text, part), notes: part.notes ?? '', story: part.story };
  if (isUnknown(part)) return { ...common, type: 'slide', text: text.create.lecture.unknown };
  if (part.type === 'slide' || part.type === 'experiment') return { ...part, ...common };
  return { ...common, type: 'lesson', source: sourceOf(part) ?? '', edition };
}

export function deckOf(text: CreateText, lecture: Lecture, parameters: RouteParameters): LectureDeck {
  const title = lecture.title || text.create.lecture.untitled;
  const editions = questionEditions(lecture);
  const deck: LectureDeck = {
    title,
    parameters,
    parts: [
      { type: 'title', title, text: lecture.text ?? '', notes: lecture.notes ?? '' },
      ...lecture.parts.map((part, at) => deckPartOf(text, part, editions[at] as QuestionEdition)),
    ],
    open: (position, startsAtEnd = false) =>
      openPart(text, { deck, position, startsAtEnd }, parameters, currentRoute().screen === 'present'),
    present: (position) => {
      openPart(text, { deck, position, startsAtEnd: false }, parameters, true);
      present();
    },
    leftAt: () => {
      const position = lastPresented?.lecture === lectureKey(parameters) ? lastPresented.position : 0;
      return position > 0 && position < deck.parts.length ? position : undefined;
    },
  };
  return deck;
}

function hostOf({ create: { lecture: words } }: CreateText, place: DeckPlace): NonNullable<OpenLesson['host']> {
  const { deck, position } = place;
  const next = deck.parts[position + 1];
  return {
    item: `${position}`,
    keepsPlace: true,
    place,
    label: words.place(deck.title, position, deck.parts.length - 1),
    closing: { label: words.back, onClick: leaveLesson },
    next: next && { title: next.title, open: () => deck.open(position + 1) },
  };
}

/** A whole presentation takes one history entry. */
function openPart(text: CreateText, place: DeckPlace, ofLecture: RouteParameters, isPresented: boolean): void {
  const part = place.deck.parts[place.position];
  if (part === undefined) return;
  if (isPresented) lastPresented = { lecture: lectureKey(ofLecture), position: place.position };
  const parameters = { ...ofLecture, item: `${place.position}` };
  const options = { replace: currentRoute().parameters.item !== undefined };
  if (part.type !== 'lesson') {
    const slide = { screen: 'present', parameters: { from: 'lecture', ...parameters }, data: { place } };
    return navigate(isPresented ? slide : { screen: 'lecture', parameters }, options);
  }
  if (!isPresented) return openLessonSource(part.source, hostOf(text, place));
  const lesson: OpenLesson = { ...ownLessonId(part.source, false), host: hostOf(text, place) };
  navigate({ screen: 'present', parameters: { from: 'lesson', host: 'lecture', ...parameters }, data: lesson }, options);
}

/** Returns the kind of a part, with its planned time. */
export function partSummary({ create: { lecture: words } }: CreateText, part: Part): string {
  if (isUnknown(part)) return words.unknown;
  const source = sourceOf(part);
  const runKind = /^[^#"\n]*\bask "/m.test(source ?? '') ? 'questions' : 'run';
  const kind = words.types[part.type === 'slide' || part.type === 'experiment' ? part.type : runKind];
  const minutes = plannedMinutes(part.notes ?? '');
  return minutes === undefined ? kind : `${kind} · ${words.minutes(minutes)}`;
}
