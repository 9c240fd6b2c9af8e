/** Shows the results of Run and Check: the stages, a problem with the source, and the verdict on the open run. */
import type { Frame } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { OWN_WORDS } from '../text/index.ts';
import { isStall, type OwnCatalogue, type Verdict, verdictText } from '../view/verdict-text.ts';
import styles from './panel.module.css';
import { type Attempt, isPaperVariant, useWorkbench } from './workbench.ts';

export function AttemptStatus({ isEdited }: { readonly isEdited: boolean }) {
  const text = useWords(OWN_WORDS);
  const attempt = useWorkbench((state) => state.attempt);
  const { own } = text;
  const progress = attempt?.progress;
  const tone = attempt?.hasPassed ? 'good' : attempt?.problem && attempt.problem.kind !== 'cancelled' ? 'bad' : undefined;
  return (
    <>
      {/* Progress changes ten times a second, so it stays out of the live region. */}
      {progress && (
        <p className={styles.status}>
          {own.panel.status(
            own.stage(progress.stage, own.stages[progress.stage]),
            progress.steps === undefined ? own.running(progress.runs, progress.of) : own.shrinking(progress.steps),
          )}
        </p>
      )}
      <p className={styles.status} role="status" data-tone={isEdited ? undefined : tone}>
        {attempt && !progress && !(isEdited && attempt.problem) && statusText(text, attempt, isEdited)}
      </p>
    </>
  );
}

function statusText({ own, handlers }: OwnCatalogue, { id, isBusy, problem, stages, hasPassed }: Attempt, isEdited: boolean): string {
  if (problem?.kind === 'source') return own.sourceProblem(problem.line, problem.text);
  if (problem?.kind === 'unavailable') return own.panel.unavailable(problem.text);
  if (problem !== undefined) return problem.kind === 'stuck' ? handlers.problem.time : own.panel.cancelled;
  const last = stages.at(-1);
  if (last === undefined) return isBusy ? own.panel.starting : '';
  const runs = stages.reduce((sum, stage) => sum + stage.runs, 0);
  const ofChange = hasPassed ? own.paper.noViolation(runs) : own.paper.failed;
  const ofProgram = hasPassed
    ? own.panel.allPassed(runs)
    : own.panel.stageFailed(own.stage(last.stage, own.stages[last.stage]), stages.length - 1);
  const result = isPaperVariant(id) ? ofChange : ofProgram;
  return isEdited ? own.panel.beforeEdit(result) : result;
}

interface VerdictCardProps {
  readonly verdict: Verdict;
  /** The frame of the mistake. */
  readonly frame: Frame;
  /** Moves the editor to the handler. Undefined if the editor holds other code. */
  readonly onShowCode: (() => void) | undefined;
}

export function VerdictCard({ verdict, frame, onShowCode }: VerdictCardProps) {
  const session = useSession();
  const text = useWords(OWN_WORDS);
  const isThere = useSessionState(({ cursor }) => cursor === verdict.frame);
  const { title, rule, source, values } = verdictText(text, verdict, frame);
  return (
    <section className={styles.verdict} aria-label={text.own.panel.verdict}>
      <h3>{title}</h3>
      <p>
        {rule} {source && <small>{source}</small>}
      </p>
      <div className={styles.row}>
        <code translate="no">{values}</code>
        <Button disabled={isThere} onClick={() => void session.runTo(verdict.frame)}>
          {isStall(verdict) ? text.own.panel.toEnd : text.own.panel.toMistake}
        </Button>
        {onShowCode && <Button onClick={onShowCode}>{text.own.panel.showCode}</Button>}
      </div>
    </section>
  );
}
