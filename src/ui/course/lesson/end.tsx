/** After the last step: what one can do now, and what comes next. */

import { type ReactNode, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { navigate } from '#page/route.ts';
import { linkForStudents } from '#page/student-address.ts';
import type { CourseId } from '#scenario';
import { decisionWords, readRoundId } from '#scenario';
import { reportRefusal } from '#session';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Announcer } from '../../controls/notices/announcer.tsx';
import { useWords } from '../../feature-text.ts';
import { copyText } from '../../files/share/copy.ts';
import { LocalAddress } from '../../files/share/local-address.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { scenarioWords } from '../../state/library.ts';
import { leaveLesson, openLesson } from '../../state/open-lesson.ts';
import { ContinueChapter, placeInChapter } from './continue-chapter.tsx';
import type { OpenRun } from './course-run.ts';
import { EditCopy } from './edit-copy.tsx';
import styles from './lesson.module.css';
import { Next } from './next.tsx';
import { mistakeKept } from './progress/first-mistakes.ts';
import { answerKept, nextRound, useProgress } from './progress/progress.ts';
import { lessonLink, nextTitleOf } from './titles.ts';

export function End({ run }: { readonly run: OpenRun }) {
  const { course, language } = useWords(COURSE_WORDS);
  const { of, steps } = run;
  const round = decisionWords(language);
  const words = of.kind === 'decide' ? { ...course, done: round.roundDone, score: round.score } : course;
  const { closing, next } = of.host ?? {};
  const place = placeInChapter(of);
  const isComplete = of.kind !== 'misconceptions';
  const answers = steps.flatMap(({ question }, i) => (question === undefined ? [] : [answerKept(of, i)]));
  const score = answers.length === 0 ? '' : words.score(answers.filter((answer) => answer === 'right').length, answers.length);
  const missed = steps.flatMap(({ question }, i) => {
    if (question?.decision === undefined || answerKept(of, i) !== 'guessed') return [];
    const parts = mistakeKept(of, i).map((part) => round.parts[part]);
    return round.mistake(round.kinds[question.decision.kind], parts);
  });
  const said = isComplete
    ? round.sentences([score, ...(missed.length === 0 ? [] : [round.missed([...new Set(missed)])])])
    : words.explained;
  return (
    <>
      <div className={styles.said}>
        {isComplete && <h2 className={styles.headline}>{words.done} </h2>}
        <p>{said}</p>
        <Announcer text={isComplete ? `${words.done} ${said}` : said} step={0} />
      </div>
      <Next>
        {next !== undefined && (
          <Button kind="strong" onClick={next.open}>
            {of.host?.place === undefined ? next.title : course.figure.next}
          </Button>
        )}
        {place !== undefined ? (
          <>
            <ContinueChapter place={place} />
            {of.kind === 'decide' && <NextRound of={of} kind="quiet" />}
            {of.kind === 'lessons' ? <Button onClick={leaveLesson}>{words.try}</Button> : <CopyLink of={of} />}
          </>
        ) : of.kind === 'decide' ? (
          <AfterRound of={of} />
        ) : closing === undefined ? (
          <WaysOn run={run} />
        ) : (
          <Button kind={next === undefined ? 'strong' : 'quiet'} onClick={closing.onClick}>
            {closing.label}
          </Button>
        )}
      </Next>
    </>
  );
}

const openPractice = (): void => navigate({ screen: 'learn', parameters: { part: 'practice' } });

function NextRound({ of, kind }: { readonly of: CourseId; readonly kind: 'strong' | 'quiet' }): ReactNode {
  const { language } = useText();
  const progress = useProgress();
  return (
    <Button kind={kind} onClick={() => openLesson(nextRound(progress, readRoundId(of.id)?.topic ?? 'voter'))}>
      {decisionWords(language).nextRound}
    </Button>
  );
}

function AfterRound({ of }: { readonly of: CourseId }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  return (
    <>
      <NextRound of={of} kind="strong" />
      <Button onClick={openPractice}>{words.kinds.practice}</Button>
      <CopyLink of={of} />
    </>
  );
}

function WaysOn({ run }: { readonly run: OpenRun }) {
  const session = useSession();
  const text = useWords(COURSE_WORDS);
  const { course: words } = text;
  const { file, next, of } = run;
  const { also } = file.course;
  const isBuiltIn = of.source === undefined;
  return (
    <>
      {next !== undefined && (
        <Button kind="strong" onClick={() => openLesson(next)}>
          {nextTitleOf(text, run)}
        </Button>
      )}
      {also !== undefined && <Button onClick={() => void session.openPreset(also)}>{scenarioWords(text, also).title}</Button>}
      {isBuiltIn && (
        <Button
          kind={next === undefined ? 'strong' : 'quiet'}
          onClick={() => navigate({ screen: 'learn', parameters: { part: of.kind === 'lessons' ? 'challenges' : of.kind } })}
        >
          {words.challenges}
        </Button>
      )}
      {isBuiltIn && of.kind === 'lessons' && <Button onClick={openPractice}>{words.kinds.practice}</Button>}
      {of.kind === 'misconceptions' && <CopyLink of={of} />}
      <Button onClick={leaveLesson}>{words.try}</Button>
      {!isBuiltIn && <EditCopy of={of} />}
    </>
  );
}

/** Short enough for an answer in a forum. */
function CopyLink({ of }: { readonly of: CourseId }) {
  const { course: words } = useWords(COURSE_WORDS);
  const [isCopied, setCopied] = useState(false);
  const link = new URL(lessonLink(of), currentUrl()).href;
  const copy = async () => {
    if (await copyText(linkForStudents(link))) setCopied(true);
    else reportRefusal('no-clipboard');
  };
  return (
    <>
      <Button onClick={() => void copy()}>{isCopied ? words.copied : words.copy}</Button>
      {isCopied && <LocalAddress />}
    </>
  );
}
