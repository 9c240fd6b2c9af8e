/** Where the run has nothing left to show: the lessons; for who has left a lesson: the way back. */
import { navigate } from '#page/route.ts';
import { suggestion } from '#view/step';
import { Button } from '../controls/button.tsx';
import { useFrame, useSession, useSessionState, useText } from '../session-context.tsx';
import { openLesson, useLesson } from '../state/open-lesson.ts';
import { commandsOf } from './acts.ts';

export function WaysOn() {
  const session = useSession();
  const text = useText();
  const frame = useFrame();
  const { left, open } = useLesson();
  const calm = useSessionState(({ telling, playing }) => playing && telling.calm);
  if (left !== null) return <Button onClick={() => openLesson(left)}>{text.screen.top.backToLesson}</Button>;
  if (open?.kind === 'lessons' || !calm || suggestion(text, frame, commandsOf(session), session.setup()).act !== undefined) return null;
  return (
    <Button kind="strong" data-needs-page="" onClick={() => navigate({ screen: 'learn' })}>
      {text.course.all}
    </Button>
  );
}
