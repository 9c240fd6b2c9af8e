/** The buttons that continue a run: an outcome's remedy, Start, and the way back to a lesson. An embed also has Undo and Next scene here. */
import { type ReactNode, use } from 'react';
import type { OutcomeText } from '#view/step';
import { useSessionState } from '../../session-context.tsx';
import { BackToLessonButton } from './back-to-lesson.tsx';
import { HasTransport } from './has-transport.ts';
import { NextSceneButton } from './next-scene-button.tsx';
import { RemedyButton } from './outcome/remedy-button.tsx';
import { StartButton } from './start-button.tsx';
import { UndoButton } from './undo-button.tsx';

interface NextButtonsProps {
  readonly remedy: OutcomeText['remedy'];
  readonly isDetailed: boolean;
}

export function NextButtons({ remedy, isDetailed }: NextButtonsProps): ReactNode {
  const hasTransport = use(HasTransport);
  const isAtStart = useSessionState((state) => state.isAtStart && !state.playing);
  return (
    <>
      {!hasTransport && <UndoButton />}
      {remedy !== undefined && <RemedyButton remedy={remedy} />}
      {isAtStart && <StartButton />}
      {!hasTransport && !isAtStart && !isDetailed && <NextSceneButton />}
      {!isDetailed && <BackToLessonButton />}
    </>
  );
}
