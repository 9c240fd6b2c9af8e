/** Lectures and assignments hold copies of lessons. This module finds the draft of which a text is a copy. */
import { type DraftKind, draftKind, titleOf } from './drafts.ts';

const DRAFT_PREFIX = 'flotilla/draft/';

export const LESSON_DRAFT: DraftKind = draftKind(DRAFT_PREFIX);

export interface LessonDraft {
  readonly id: string;
  readonly source: string;
}

export interface LessonCopy {
  readonly source: string;
  /** The id of the draft that had this text when the copy was stored. */
  readonly draft?: string | undefined;
}

/** Pasting and saving can change line ends. */
const plainText = (source: string): string => source.replaceAll('\r\n', '\n').trim();

/** Returns the id that is stored with a new copy. */
export function draftWithText(drafts: readonly LessonDraft[], source: string): string | undefined {
  return drafts.find((draft) => plainText(draft.source) === plainText(source))?.id;
}

/**
 * Returns the lesson of each copy in one lecture or assignment, and whether the copy is outdated. A lesson is found by the stored id, or
 * else by a title that only one draft has. A draft that another of these copies has by its id is not found by its title.
 */
export function lessonsOf(
  drafts: readonly LessonDraft[],
  copies: readonly (LessonCopy | undefined)[],
): readonly ((LessonDraft & { readonly isOutdated: boolean }) | undefined)[] {
  const byTitle = Map.groupBy(drafts, ({ source }) => titleOf(source));
  const withTitle = ({ source }: LessonCopy): LessonDraft | undefined => {
    const [only, ...others] = (titleOf(source) !== '' && byTitle.get(titleOf(source))) || [];
    return others.length === 0 && !copies.some((copy) => copy?.draft === only?.id) ? only : undefined;
  };
  return copies.map((copy) => {
    const lesson = copy && (drafts.find(({ id }) => id === copy.draft) ?? withTitle(copy));
    return lesson && { id: lesson.id, source: lesson.source, isOutdated: plainText(lesson.source) !== plainText(copy.source) };
  });
}
