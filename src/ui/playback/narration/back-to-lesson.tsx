/** Leads back to a lesson that the user has left. */
import type { ReactNode } from 'react';
import { Button } from '../../controls/button.tsx';
import { useText } from '../../session-context.tsx';
import { openLesson, useLesson } from '../../state/open-lesson.ts';

export function BackToLessonButton(): ReactNode {
  const { screen } = useText();
  const { left } = useLesson();
  return left !== null && <Button onClick={() => openLesson(left)}>{screen.top.backToLesson}</Button>;
}
