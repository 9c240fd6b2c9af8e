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
  /** The result of `referenceTo` when the copy was stored. An older copy has a bare id, which may be invented, or none. */
  readonly draft?: string | undefined;
}

/** Pasting and saving can change line ends. */
const plainText = (source: string): string => source.replaceAll('\r\n', '\n').trim();

const REFERENCE = 'draft/';

/** Returns what a copy stores about its draft. Without an id, it records that the copy has no draft. */
export const referenceTo = (id = ''): string => REFERENCE + id;

export const isCopyOf = ({ draft }: LessonCopy, id: string): boolean => draft === referenceTo(id) || draft === id;

export const hasText = (lesson: Pick<LessonCopy, 'source'>, source: string): boolean => plainText(lesson.source) === plainText(source);

/** Returns the reference that is stored with a new copy. */
export function draftWithText(drafts: readonly LessonDraft[], source: string): string {
  return referenceTo(drafts.find((draft) => hasText(draft, source))?.id);
}

/**
 * Returns the lesson of each copy in one lecture or assignment, and whether the copy is outdated. Only an older copy is also found by
 * its title, if exactly one draft has that title and is not the lesson of another of these copies.
 */
export function lessonsOf(
  drafts: readonly LessonDraft[],
  copies: readonly (LessonCopy | undefined)[],
): readonly ((LessonDraft & { readonly isOutdated: boolean }) | undefined)[] {
  const byTitle = Map.groupBy(drafts, ({ source }) => titleOf(source));
  const withTitle = ({ source, draft }: LessonCopy): LessonDraft | undefined => {
    if (draft?.startsWith(REFERENCE)) return undefined;
    const [only, ...others] = (titleOf(source) !== '' && byTitle.get(titleOf(source))) || [];
    return only && others.length === 0 && !copies.some((copy) => copy && isCopyOf(copy, only.id)) ? only : undefined;
  };
  return copies.map((copy) => {
    const lesson = copy && (drafts.find(({ id }) => isCopyOf(copy, id)) ?? withTitle(copy));
    return lesson && { id: lesson.id, source: lesson.source, isOutdated: !hasText(lesson, copy.source) };
  });
}
