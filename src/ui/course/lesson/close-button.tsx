/** Closes a lesson, a round or a challenge. One that belongs to a chapter returns to its place there. */

import type { ReactNode } from 'react';
import { isEmbedded } from '#page/address.ts';
import { navigate } from '#page/route.ts';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useWords } from '../../feature-text.ts';
import { leaveLesson, type OpenLesson, openedLesson } from '../../state/open-lesson.ts';
import { openChapter, placeInChapter } from './continue-chapter.tsx';

export function closeLesson(): void {
  const open = openedLesson();
  if (open === null) return;
  const of = open.returnsTo ?? open;
  const place = placeInChapter(of);
  if (place !== undefined) openChapter(place);
  else if (of.kind === 'decide' && of.host === undefined && !isEmbedded()) navigate({ screen: 'learn', parameters: { part: 'practice' } });
  else leaveLesson();
}

export function CloseButton({ of }: { readonly of: OpenLesson }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  return (
    <Button kind="icon" label={placeInChapter(of.returnsTo ?? of) ? words.backToChapter : words.leave} onClick={closeLesson}>
      <Icon name="close" />
    </Button>
  );
}
