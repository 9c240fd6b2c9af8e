/** After the last step: what one can do now, and what comes next. */
import { useState } from 'react';
import type { CourseId, CourseRun } from '#scenario';
import { Button } from '../controls/button.tsx';
import { scenarioWords } from '../library.ts';
import { leaveLesson, openLesson } from '../open-lesson.ts';
import { openDialog } from '../page-dialogs.ts';
import { useSession, useText } from '../session-context.tsx';
import { copyText } from '../share/copy.ts';
import { Announcer } from '../text/announcer.tsx';
import styles from './lesson.module.css';
import { Next } from './next.tsx';
import { answerKept, nextExercise } from './progress.ts';
import { lessonLink, nextTitleOf } from './titles.ts';

export function End({ run }: { readonly run: CourseRun }) {
  const session = useSession();
  const text = useText();
  const { course: words } = text;
  const { file, next, of, steps } = run;
  const { goal, also } = file.course;
  const answers = steps.flatMap(({ question }, i) => (question === undefined ? [] : [answerKept(of, i)]));
  const score = answers.length === 0 ? '' : words.score(answers.filter((answer) => answer === 'right').length, answers.length);
  const said = goal === undefined ? words.explained : score;
  return (
    <>
      <div className={styles.said}>
        <p>
          {goal !== undefined && <strong>{words.done} </strong>}
          {said}
        </p>
        <Announcer text={goal === undefined ? said : `${words.done} ${said}`} step={0} />
      </div>
      <Next>
        {next !== undefined && (
          <Button kind="strong" onClick={() => openLesson(next)}>
            {nextTitleOf(text, run)}
          </Button>
        )}
        {also !== undefined && (
          <Button
            onClick={() => {
              leaveLesson();
              void session.openPreset(also);
            }}
          >
            {scenarioWords(text, also).title}
          </Button>
        )}
        <Button
          kind={next === undefined ? 'strong' : 'quiet'}
          onClick={() => openDialog('course', of.kind === 'lessons' ? 'challenges' : of.kind)}
        >
          {words.challenges}
        </Button>
        {of.kind === 'lessons' && <Button onClick={() => openLesson(nextExercise())}>{words.practice}</Button>}
        {of.kind === 'misconceptions' && <CopyLink of={of} />}
        <Button onClick={leaveLesson}>{words.try}</Button>
      </Next>
    </>
  );
}

/** Short enough for an answer in a forum. */
function CopyLink({ of }: { readonly of: CourseId }) {
  const { course: words } = useText();
  const [isCopied, setCopied] = useState(false);
  const link = new URL(lessonLink(of), location.href).href;
  return <Button onClick={() => void copyText(link).then(setCopied)}>{isCopied ? words.copied : words.copy}</Button>;
}
