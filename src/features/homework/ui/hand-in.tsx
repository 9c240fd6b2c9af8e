/** The end of a student's page, and the bar that always shows the progress and leads there. */
import type { ReactNode, RefObject } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Box, Note, Section } from '#ui/kit/pages.ts';
import { pointsOf, type Result, type Task, type Worksheet } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './homework.module.css';

export const isAnswered = ({ answers, solutions }: Result, { key }: Task): boolean => key in answers || key in solutions;

function goTo(element: HTMLElement | null): void {
  element?.focus({ preventScroll: true });
  element?.scrollIntoView({ block: 'start' });
}

interface HandInProps {
  readonly ref: RefObject<HTMLElement | null>;
  readonly sheet: Worksheet;
  readonly work: Result;
  /** Undefined until the answers have been replayed. */
  readonly score: number | undefined;
  /** The result's file and link. */
  readonly children: ReactNode;
}

export function HandIn({ ref, sheet: { tasks }, work, score, children }: HandInProps): ReactNode {
  const { solve: words } = useWords(HOMEWORK_WORDS).homework;
  const open = tasks.filter((task) => !isAnswered(work, task)).length;
  return (
    <Section ref={ref} title={words.handIn} className={styles.section} tabIndex={-1}>
      <Box className={styles.stack}>
        <p>
          {score !== undefined && <strong>{words.score(score, pointsOf(tasks))}</strong>} {open > 0 && words.open(open)}
        </p>
        <p>{words.handInAbout}</p>
        {children}
        <Note>{words.moveOn}</Note>
      </Box>
    </Section>
  );
}

interface ProgressBarProps extends Pick<HandInProps, 'sheet' | 'work'> {
  readonly handIn: HandInProps['ref'];
}

export function ProgressBar({ sheet: { tasks }, work, handIn }: ProgressBarProps): ReactNode {
  const { solve: words } = useWords(HOMEWORK_WORDS).homework;
  const done = tasks.filter((task) => isAnswered(work, task)).length;
  const open = tasks.length - done;
  return (
    <div className={styles.progress} data-paper="no">
      <label>
        {words.answered(done, tasks.length)}
        <progress value={done} max={tasks.length} />
      </label>
      {open > 0 && (
        <Button kind="link" onClick={() => goTo(nextUnanswered())}>
          {words.nextOpen}
        </Button>
      )}
      <Button kind={open === 0 ? 'strong' : 'quiet'} onClick={() => goTo(handIn.current)}>
        {words.handIn}
      </Button>
    </div>
  );
}

/** A question that begins within this many pixels of the page's top is the one that the student is at. */
const CURRENT_WITHIN = 120;

/** After the last unanswered question, this returns the first. */
function nextUnanswered(): HTMLElement | null {
  const unanswered = [...document.querySelectorAll<HTMLElement>('[data-answered="false"]')];
  const page = unanswered[0]?.closest('main');
  if (!page) return null;
  const isAtEnd = page.scrollTop + page.clientHeight >= page.scrollHeight - 1;
  const top = page.getBoundingClientRect().top + CURRENT_WITHIN;
  return unanswered.find((element) => !isAtEnd && element.getBoundingClientRect().top > top) ?? unanswered[0] ?? null;
}
