/** A challenge: the goal and its progress, how many commands were needed, and the link to one's own solution. All controls stay. */
import { useEffect, useMemo, useState } from 'react';
import { allowsCommand, type CourseRun, type GoalProgress, GoalWatch, saidIn, writeCommand } from '#scenario';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { leaveLesson, setChallengeRule } from '../open-lesson.ts';
import { openDialog } from '../page-dialogs.ts';
import { useSession, useSessionState, useText } from '../session-context.tsx';
import { Announcer } from '../text/announcer.tsx';
import { GoalChecklist } from './goal-checklist.tsx';
import styles from './lesson.module.css';
import { useStepView } from './mark.ts';
import { reach } from './progress.ts';

export function Challenge({ run }: { readonly run: CourseRun }) {
  const session = useSession();
  const { course: words, language } = useText();
  const { of, file, scenario, start = 0 } = run;
  const { goal = '', hint = '', best = 0, challenge } = file.course;
  useStepView(file, true);
  const [isHinted, setHinted] = useState(false);
  const begin = useMemo(() => ({ ...scenario, acts: scenario.acts.filter(({ after }) => after < start) }), [scenario, start]);
  const again = () => void session.openScenario(begin, start);
  useEffect(() => void session.settled().then(() => session.openScenario(begin, start)), [session, begin, start]);
  useEffect(() => {
    setChallengeRule((command) => allowsCommand(file.course, command));
    return () => setChallengeRule(null);
  }, [file]);
  const { used, reached, progress, refused } = useAttempt(run, begin.acts.length);
  const isSolved = reached !== undefined && refused === undefined;
  useEffect(() => {
    if (isSolved) reach(of, 0, true);
  }, [of, isSolved]);
  const verdict = isSolved ? words.solved(used, best) : refused === undefined ? '' : words.refused(refused);
  // The explanation comes after the first command, so that it does not give the solution away. The hint takes its place.
  const unmet = used === 0 ? undefined : file.course.reached?.parts.find((_part, i) => progress?.met[i] === false);
  const advice = verdict === '' ? saidIn(isHinted ? hint : (unmet?.explanation ?? ''), file, language) : '';
  return (
    <section className={styles.lesson} aria-label={words.label}>
      <header className={styles.head}>
        <h2>{words.challenge(challenge ?? 0, saidIn(file.title, file, language))}</h2>
        <span className={styles.space}>{words.used(used, best)}</span>
        <Button kind="icon" label={words.challenges} onClick={() => openDialog('course', 'challenges')}>
          <Icon name="course" />
        </Button>
        <Button kind="icon" label={words.leave} onClick={leaveLesson}>
          <Icon name="close" />
        </Button>
      </header>
      <div className={styles.said}>
        <p>{saidIn(goal, file, language)}</p>
      </div>
      {progress !== undefined && <GoalChecklist file={file} progress={progress} />}
      <p className={styles.advice}>
        {verdict === '' ? advice : <strong>{verdict}</strong>}{' '}
        <span className={styles.more}>
          {isSolved && (
            <Button kind="plain" onClick={() => openDialog('share')}>
              {words.share}
            </Button>
          )}
          {verdict === '' && hint !== '' && (
            <Button kind="plain" aria-pressed={isHinted} onClick={() => setHinted(!isHinted)}>
              {words.hint}
            </Button>
          )}
          <Button kind="plain" onClick={again}>
            {words.restart}
          </Button>
        </span>
      </p>
      <Announcer text={verdict || advice} step={0} />
    </section>
  );
}

interface Attempt {
  /** Commands so far; up to the goal, if it is reached. */
  readonly used: number;
  readonly reached: number | undefined;
  readonly progress: GoalProgress | undefined;
  /** A command that this challenge does not allow. */
  readonly refused: string | undefined;
}

/** `before`: commands that belong to the challenge. */
function useAttempt({ file, frames, start = 0 }: CourseRun, before: number): Attempt {
  const session = useSession();
  const { reached: goal } = file.course;
  const watch = useMemo(() => goal && new GoalWatch(goal, start), [goal, start]);
  // The goal is looked for in what has been shown, not in what is made ahead.
  const cursor = useSessionState((state) => (state.name === file.name ? Math.max(start, state.cursor) : start));
  // Until the session has opened the challenge, its first frame comes from the file's own run.
  const reached = watch?.look((number) => (cursor === start ? frames[number] : undefined) ?? session.frame(number), cursor);
  const mine = session.scenario().acts.slice(before);
  const done = reached === undefined ? mine : mine.filter(({ after }) => after < reached);
  const refused = done.find(({ command }) => !allowsCommand(file.course, command));
  return { used: done.length, reached, progress: watch?.progress, refused: refused && writeCommand(refused.command) };
}
