import type { LessonStep, Place, Question } from '#scenario';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Announcer } from '../../controls/notices/announcer.tsx';
import { withWholeAssignments } from '../../controls/whole-assignments.ts';
import { useWords } from '../../feature-text.ts';
import { openTab } from '../../tabs.ts';
import styles from './lesson.module.css';
import own from './step-text.module.css';
import { verdictOf } from './verdict.ts';

interface StepTextProps {
  /** The question that this step answers, while its verdict is shown. */
  readonly asked: Question | undefined;
  readonly headline: string;
  readonly note: string;
  /** The steps for whose texts a phone reserves room. */
  readonly reserved: readonly LessonStep[];
  /** The learner's task, or the question with its choices. */
  readonly prompt: string | undefined;
  readonly place: Place;
  readonly isHere: boolean;
  readonly onAgain: () => void;
  readonly onStay: () => void;
}

export function StepText({
  asked,
  headline,
  note,
  reserved,
  prompt,
  place: { guess, step: number, hasActed },
  isHere,
  onAgain,
  onStay,
}: StepTextProps) {
  const text = useWords(COURSE_WORDS);
  const { course: words } = text;
  const { mistake, answer = '' } = asked === undefined ? {} : verdictOf(text, asked, guess);
  return (
    <div className={`${styles.said} ${own.text}`}>
      {reserved.map((step, position) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the steps never change their order.
        <div key={position} className={own.reserved} data-name={step.name} data-note={step.question ? '' : step.note} />
      ))}
      <h2 className={styles.headline}>{withWholeAssignments(headline)}</h2>
      {asked !== undefined && asked.decision === undefined && !guess?.isRight && <p className={styles.asked}>{asked.text}</p>}
      {mistake !== undefined && (
        <p className={styles.mistake}>
          <strong>{mistake.chosen}</strong> {mistake.reply}
        </p>
      )}
      <p>
        {answer !== '' && <strong>{answer} </strong>}
        {note}{' '}
        {asked !== undefined && (
          <span className={styles.more}>
            <Button kind="plain" onClick={onAgain}>
              {words.again}
            </Button>
            <Button
              kind="plain"
              data-needs-page=""
              onClick={() => {
                onStay();
                openTab('why');
              }}
            >
              {words.why}
            </Button>
          </span>
        )}
      </p>
      <Announcer
        text={
          isHere ? [...(hasActed ? [] : [headline, mistake?.chosen, mistake?.reply, answer, note]), prompt].filter(Boolean).join(' ') : ''
        }
        step={2 * number}
      />
    </div>
  );
}
