/** Shows the results of Run and Check: the stages, a problem with the source, and the verdict on the open run. */

import type { Frame } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { OWN_WORDS } from '../text/index.ts';
import { type Difference, differenceText } from '../view/difference.ts';
import { changeResultsText, resultsText } from '../view/results.ts';
import { isStall, type OwnCatalogue, type Verdict, verdictText } from '../view/verdict-text.ts';
import { CallView } from './call-view.tsx';
import styles from './panel.module.css';
import { type Attempt, isPaperVariant, openFinding, useWorkbench } from './workbench.ts';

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
      {progress?.found && (
        <div className={styles.found}>
          <p className={styles.status}>{own.found(progress.found.verdict.node, progress.found.verdict.rule)}</p>
          <CallView frame={{ event: { type: 'timer', node: progress.found.verdict.node }, handled: [progress.found.call] }} />
        </div>
      )}
      <p className={styles.status} role="status" data-tone={isEdited ? undefined : tone}>
        {attempt && !progress && !(isEdited && attempt.problem) && statusText(text, attempt, isEdited)}
      </p>
      {attempt && <Findings attempt={attempt} />}
    </>
  );
}

/** A button for each finding, if there are several. */
function Findings({ attempt }: { readonly attempt: Attempt }) {
  const session = useSession();
  const text = useWords(OWN_WORDS);
  const { code } = useSetup();
  const { faults = [], departures = [] } = attempt.report ?? {};
  const findings = [...faults, ...departures.filter(({ verdict }) => faults.every((fault) => fault.verdict.rule !== verdict.rule))];
  if (findings.length < 2) return null;
  return (
    <div className={styles.row}>
      {findings.map((finding) => (
        <Button
          key={JSON.stringify(finding.verdict)}
          kind="plain"
          aria-pressed={finding.scenario.cluster.code === code}
          onClick={() => void openFinding(session, text, attempt, finding)}
        >
          {text.own.panel.openFinding(finding.verdict.rule)}
        </Button>
      ))}
    </div>
  );
}

function statusText(
  { own, handlers }: OwnCatalogue,
  { id, isBusy, problem, report, hasPassed, givenLogs }: Attempt,
  isEdited: boolean,
): string {
  if (problem?.kind === 'source') return own.sourceProblem(problem.line, problem.text);
  if (problem?.kind === 'unavailable') return own.panel.unavailable(problem.text);
  if (problem !== undefined) return problem.kind === 'stuck' ? handlers.problem.time : own.panel.cancelled;
  if (report === undefined) return isBusy ? own.panel.starting : '';
  const { stages } = report;
  const failed = stages.find(({ isSafeAndLive }) => !isSafeAndLive);
  const ofStages = [
    ...(hasPassed
      ? [
          own.panel.allPassed(
            stages.reduce((sum, stage) => sum + stage.runs, 0),
            stages.length > 5,
          ),
        ]
      : []),
    ...(failed
      ? [
          own.panel.stageFailed(
            own.stage(failed.stage, own.stages[failed.stage]),
            stages.every((each) => each === failed || each.passed) ? stages.length - 1 : 0,
          ),
        ]
      : []),
  ];
  const ofLogs = [
    ...(givenLogs === undefined ? [] : [own.paper.startedFromGiven]),
    ...(givenLogs === 'impossible' && !hasPassed ? [own.paper.impossibleGiven] : []),
  ];
  const result = (isPaperVariant(id) ? [...changeResultsText(own, report), ...ofLogs] : [...ofStages, ...resultsText(own, report)]).join(
    ' ',
  );
  return isEdited ? own.panel.beforeEdit(result) : result;
}

interface VerdictCardProps {
  readonly verdict: Verdict;
  /** The frame of the mistake. */
  readonly frame: Frame;
  /** For a changed rule: where the change first acts. */
  readonly difference: Difference | undefined;
  /** Moves the editor to the handler. Undefined if the editor holds other code. */
  readonly onShowCode: (() => void) | undefined;
}

export function VerdictCard({ verdict, frame, difference, onShowCode }: VerdictCardProps) {
  const session = useSession();
  const text = useWords(OWN_WORDS);
  const cursor = useSessionState((state) => state.cursor);
  const isChangedRule = useSetup().algorithm === 'paper';
  const { panel, paper } = text.own;
  const toVerdict =
    verdict.rule === 'violation' ? paper.difference.toViolation : isChangedRule || isStall(verdict) ? panel.toEnd : panel.toMistake;
  const { title, rule, source, values } = verdictText(text, verdict, frame, isChangedRule);
  return (
    <section className={styles.verdict} aria-label={text.own.panel.verdict}>
      <h3>{title}</h3>
      <p>
        {rule} {source && <small>{source}</small>}
      </p>
      {isChangedRule && <p>{difference === undefined ? paper.difference.none : differenceText(text, difference).join(' ')}</p>}
      <div className={styles.row}>
        <code translate="no">{values}</code>
        {difference && (
          <Button disabled={cursor === difference.frame.number} onClick={() => void session.runTo(difference.frame.number)}>
            {paper.difference.go}
          </Button>
        )}
        <Button disabled={cursor === verdict.frame} onClick={() => void session.runTo(verdict.frame)}>
          {toVerdict}
        </Button>
        {onShowCode && <Button onClick={onShowCode}>{text.own.panel.showCode}</Button>}
      </div>
    </section>
  );
}
