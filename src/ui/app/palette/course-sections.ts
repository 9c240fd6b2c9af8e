/** Lets the palette find the course's sections, by their titles and by the terms that they set in bold or as code. */
import type { Catalogue } from '#view/text';
import { ALL_CHAPTERS, chapterNumber } from '../../course/content/chapters/chapters.ts';
import { courseSection } from '../../course/content/chapters/sections.ts';
import { openChapter } from '../../course/lesson/continue-chapter.tsx';
import type { ListedAction } from './all-actions.ts';

export function courseSectionActions({ course: words, language }: Catalogue): readonly ListedAction[] {
  return ALL_CHAPTERS.flatMap((chapter) =>
    chapter.parts
      .filter(({ kind }) => kind === 'explanation')
      .map(({ id }): ListedAction => {
        const { title, problem, rule, reason } = courseSection(id, language);
        const terms = [problem, rule, reason].join(' ').match(/\*\*.+?\*\*|`.+?`/g) ?? [];
        return {
          detail: words.inChapter(chapterNumber(chapter), words.chapters[chapter.id].title),
          action: { label: () => title, keywords: () => terms.join(' '), run: () => openChapter({ chapter, section: id }) },
        };
      }),
  );
}
