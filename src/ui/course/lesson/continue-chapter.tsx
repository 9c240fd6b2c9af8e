/** The way from an activity back into its chapter. */

import type { ReactNode } from 'react';
import { isEmbedded } from '#page/address.ts';
import { navigate } from '#page/route.ts';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { useWords } from '../../feature-text.ts';
import type { OpenLesson } from '../../state/open-lesson.ts';
import { chapterOf, listedEditionOf } from '../content/chapters/chapters.ts';
import type { ChapterPlace } from './progress/chapter-progress.ts';

export function openChapter({ chapter, after, section }: ChapterPlace): void {
  const parameters = { chapter: chapter.id, ...(after && { after }), ...(section && { section }) };
  navigate({ screen: 'learn', parameters });
}

/** Undefined in an embed, in a lecture or an assignment, and for a lesson of no chapter. */
export function placeInChapter(of: OpenLesson): ChapterPlace | undefined {
  const id = listedEditionOf(of.id);
  const chapter = of.host === undefined && !isEmbedded() ? chapterOf({ id }) : undefined;
  return chapter && { chapter, after: id };
}

export function ContinueChapter({ place, isStart = false }: { readonly place: ChapterPlace; readonly isStart?: boolean }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  return (
    <Button kind="strong" onClick={() => openChapter(place)}>
      {words[isStart ? 'startWith' : 'continueWith'](words.chapters[place.chapter.id].title)}
    </Button>
  );
}
