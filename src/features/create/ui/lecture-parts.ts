/** The titles of a lecture's parts, and opening one as a lesson that leads on to the next. */
import { courseFile, presetWords, saidIn } from '#scenario';
import { leaveLesson, openLessonSource } from '#ui/kit/lesson.ts';
import type { CreateText } from '../text/index.ts';
import { titleOf } from './authored.ts';
import { type Lecture, type Part, sourceOf } from './lecture.ts';
import { drafts } from './open-draft.ts';

export function partTitle({ language }: CreateText, part: Part): string {
  if (part.type === 'own') return titleOf(part.source);
  const file = part.type === 'course' ? courseFile(part.id) : undefined;
  return file === undefined ? (presetWords(part.id, language)?.title ?? part.id) : saidIn(file.title, file, language);
}

/** The lecture with the latest texts of the author's drafts. */
export function withLatestDrafts(lecture: Lecture): Lecture {
  const parts = lecture.parts.map((part) =>
    part.type === 'own' ? { ...part, source: drafts.read(part.id)?.source ?? part.source } : part,
  );
  return { ...lecture, parts };
}

/** `position` counts from 0. */
export function openPart(text: CreateText, lecture: Lecture, position: number): void {
  const { lecture: words } = text.create;
  const { title, parts } = lecture;
  const neighbour = (at: number) => parts[at] && { title: partTitle(text, parts[at]), open: () => openPart(text, lecture, at) };
  const part = parts[position];
  if (part === undefined) return;
  openLessonSource(sourceOf(part) ?? '', {
    item: `${position + 1}`,
    keepsPlace: true,
    label: words.place(title || words.untitled, position + 1, parts.length),
    closing: { label: words.back, onClick: leaveLesson },
    next: neighbour(position + 1),
    previous: neighbour(position - 1),
  });
}
