/** A challenge: the goal, how many commands were needed, and the link to one's own solution. All controls stay. */
import { useEffect, useMemo, useState } from 'react';
import { type CourseRun, GoalWatch, saidIn, writeCommand } from '#scenario';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { leaveLesson } from '../open-lesson.ts';
import { openDialog } from '../page-dialogs.ts';
import { useSession, useSessionState, useText } from '../session-context.tsx';
import { Announcer } from '../text/announcer.tsx';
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
  const { used, reached, refused } = useAttempt(run, begin.acts.length);
  const isSolved = reached !== undefined && refused === undefined;
  useEffect(() => {
    if (isSolved) reach(of, 0, true);
  }, [of, isSolved]);
  const said = isSolved
    ? words.solved(used, best)
    : refused !== undefined
      ? words.refused(refused)
      : isHinted
        ? saidIn(hint, file, language)
        : '';
  return (
    <section className={styles.lesson} aria-label={words.label}>
      <header className={styles.head}>
        <h2>{words.challenge(challenge ?? 0, saidIn(file.title, file, language))}</h2>
        <span className={styles.space}>{words.used(used, best)}</span>
        <Button kind="icon" label={words.leave} onClick={leaveLesson}>
          <Icon name="close" />
        </Button>
      </header>
      <div className={styles.said}>
        <p>
          {saidIn(goal, file, language)} {said !== '' && <strong>{said}</strong>}
        </p>
        <Announcer text={said} step={0} />
      </div>
      <div className={styles.next}>
        {isSolved && (
          <Button kind="strong" onClick={() => openDialog('share')}>
            <Icon name="share" />
            {words.share}
          </Button>
        )}
        <Button onClick={again}>{words.restart}</Button>
        {!isHinted && !isSolved && <Button onClick={() => setHinted(true)}>{words.hint}</Button>}
        <Button onClick={() => openDialog('course', 'challenges')}>{words.challenges}</Button>
      </div>
    </section>
  );
}

interface Attempt {
  /** Commands so far; up to the goal, if it is reached. */
  readonly used: number;
  readonly reached: number | undefined;
  /** A command that this challenge does not allow. */
  readonly refused: string | undefined;
}

/** `before`: commands that belong to the challenge. */
function useAttempt({ file, start = 0 }: CourseRun, before: number): Attempt {
  const session = useSession();
  const { reached: goal, may, spare } = file.course;
  const watch = useMemo(() => goal && new GoalWatch(goal, start), [goal, start]);
  // The goal is looked for in what has been shown, not in what is made ahead.
  const cursor = useSessionState((state) => (state.name === file.name ? state.cursor : start));
  const reached = cursor <= start ? undefined : watch?.look((number) => session.frame(number), cursor);
  const mine = session.scenario().acts.slice(before);
  const done = reached === undefined ? mine : mine.filter(({ after }) => after < reached);
  const refused = done
    .map(({ command }) => ({ command, text: writeCommand(command) }))
    .find(
      ({ command, text }) =>
        (may !== undefined && !may.includes(text.split(' ')[0] ?? '')) ||
        (spare !== undefined && 'node' in command && command.node === spare),
    );
  return { used: done.length, reached, refused: refused?.text };
}
