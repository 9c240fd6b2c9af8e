/** Leads back to a lesson that the user has left. */
import type { ReactNode } from 'react';
import { Button } from '../../controls/button.tsx';
import { useText } from '../../session-context.tsx';
import { useIsUprightPhone } from '../../state/layout.ts';
import { openLesson, useLesson } from '../../state/open-lesson.ts';

export function BackToLessonButton(): ReactNode {
  const { top } = useText().screen;
  // A phone's caption has room for two short lines in a button.
  const label = useIsUprightPhone() ? top.toLesson : top.backToLesson;
  const { left } = useLesson();
  return left !== null && <Button onClick={() => openLesson(left)}>{label}</Button>;
}
