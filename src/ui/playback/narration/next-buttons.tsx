/** The buttons that continue a run: an outcome's remedy, Start or Next, and the way back to a lesson. */
import type { ReactNode } from 'react';
import type { Invitation, OutcomeText } from '#view/step';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useFrame, useSession, useSessionState, useText } from '../../session-context.tsx';
import { useScene } from '../../state/scene.ts';
import { BackToLessonButton } from './back-to-lesson.tsx';
import { RemedyButton } from './outcome/remedy-button.tsx';
import { StartButton } from './start-button.tsx';

interface NextButtonsProps {
  readonly idea: Invitation | undefined;
  readonly outcome: OutcomeText | undefined;
  readonly isDetailed: boolean;
}

export function NextButtons({ idea, outcome, isDetailed }: NextButtonsProps): ReactNode {
  const session = useSession();
  const text = useText();
  const frame = useFrame();
  const isAtStart = useSessionState((state) => state.isAtStart && !state.playing);
  const { next } = useScene(frame.number);
  return (
    <>
      {outcome?.remedy !== undefined && <RemedyButton remedy={outcome.remedy} />}
      {isAtStart && <StartButton />}
      {next !== undefined && !isAtStart && !isDetailed && (
        <Button
          kind={idea === undefined ? 'strong' : 'quiet'}
          data-moves-run="play"
          label={text.story.nextHint}
          onClick={() => session.play(next.frame)}
        >
          {text.story.next}
          <Icon name="forward" size={18} />
        </Button>
      )}
      {!isDetailed && <BackToLessonButton />}
    </>
  );
}
