import type { ReactNode } from 'react';
import { TextButton } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Note } from '#ui/kit/pages.ts';
import type { CheckProgress, CheckReport } from '../core/check/check.ts';
import { withoutName } from '../core/paper/diff.ts';
import { isExercise } from '../exercises.ts';
import { OWN_WORDS } from '../text/index.ts';
import { mistakeTitle, reachedText, STAGES, stageState, verdictsOf } from '../view/checklist.ts';
import { changeResultsText } from '../view/results.ts';
import type { OwnCatalogue } from '../view/verdict-text.ts';
import styles from './panel.module.css';
import { useProblems } from './problem-card.tsx';
import type { StoredStage } from './stored-programs.ts';
import { type Attempt, isPaperVariant, showLine, useSelectedSource, useStoredStages, useWorkbench } from './workbench.ts';

const MARKS = { passed: <Icon name="check" size={14} />, failed: <Icon name="close" size={14} />, departs: '!' } as const;

/** A click on a stage calls `onExplain`. */
export function Checklist({ onExplain }: { readonly onExplain: () => void }): ReactNode {
  const { stages: names, panel: words, guide } = useWords(OWN_WORDS).own;
  const { selected, attempt, lastCheck, wantsSnapshots } = useWorkbench();
  const progress = attempt?.progress;
  const stored = useStoredStages();
  const results = (progress ?? lastCheck?.report)?.stages ?? stored ?? [];
  const source = useSelectedSource();
  const isOutdated = progress === undefined && lastCheck !== undefined && lastCheck.source !== source;
  const hasSixth = (!isExercise(selected) && wantsSnapshots) || results.some(({ stage }) => stage === 6);
  return (
    <ol className={styles.stages} aria-label={words.checklist} data-outdated={isOutdated}>
      {STAGES.slice(0, hasSixth ? 6 : 5).map((stage) => {
        const state = progress?.stage === stage ? 'running' : stageState(results.find((result) => result.stage === stage));
        return (
          <li key={stage} data-state={state}>
            <button type="button" title={words.status(words.stageStates[state], guide.goals[stage])} onClick={onExplain}>
              <i aria-hidden="true">{state === 'waiting' || state === 'running' ? stage : MARKS[state]}</i>
              {names[stage]} <span className="hidden-text">{words.stageStates[state]}</span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}

/** Adds the sixth stage to the next check. */
export function SnapshotsOption(): ReactNode {
  const { panel: words } = useWords(OWN_WORDS).own;
  const wantsSnapshots = useWorkbench((state) => state.wantsSnapshots);
  return (
    <label className={`${styles.option} ${styles.snapshots}`}>
      <input type="checkbox" checked={wantsSnapshots} onChange={() => useWorkbench.setState({ wantsSnapshots: !wantsSnapshots })} />
      {words.withSnapshots}
    </label>
  );
}

/** `isRunEdited`: the code has changed since the run whose problem is shown. */
export function CheckStatus({ isRunEdited }: { readonly isRunEdited: boolean }): ReactNode {
  const text = useWords(OWN_WORDS);
  const { panel: words } = text.own;
  const { attempt, lastCheck } = useWorkbench();
  const source = withoutName(useSelectedSource());
  const problems = useProblems();
  const stored = useStoredStages();
  const isFinished = !attempt?.isBusy && attempt?.problem === undefined;
  const shown = isFinished ? lastCheck : attempt;
  const isEdited = !attempt?.isBusy && (isRunEdited || (shown !== undefined && withoutName(shown.source) !== source));
  const hasError = shown?.problem !== undefined && shown.problem.kind !== 'cancelled';
  const hasPassedBefore = shown === undefined && stored?.every(({ passed }) => passed);
  const tone = shown?.hasPassed || hasPassedBefore ? 'good' : hasError ? 'bad' : undefined;
  const line = shown?.problem?.kind === 'source' ? shown.problem.line : undefined;
  const reached = shown?.report === undefined || isEdited || isPaperVariant(shown.id) ? undefined : reachedText(text, shown.report);
  const mayLackBracket = shown?.problem?.kind === 'source' && /unexpected token/i.test(shown.problem.text);
  return (
    <>
      {/* Progress changes ten times a second, so it stays out of the live region. */}
      {attempt?.progress && <Progress {...attempt.progress} />}
      <p className={styles.status} role="status" data-tone={isEdited ? undefined : tone}>
        {reached !== undefined && <strong className={styles.reached}>{reached} </strong>}
        {shown && !attempt?.progress && <span>{statusText(text, shown)} </span>}
        {hasPassedBefore && stored && <span>{passedText(text, stored)} </span>}
        {isEdited && <strong>{words.edited} </strong>}
        {line !== undefined && <TextButton onClick={() => showLine(line)}>{words.showCode}</TextButton>}
        {isFinished && problems.count > 0 && problems.current < 0 && (
          <TextButton onClick={() => problems.open(0)}>{words.showProblem}</TextButton>
        )}
      </p>
      {mayLackBracket && <Note>{words.bracketHint}</Note>}
      {shown?.report !== undefined && !isPaperVariant(shown.id) && <LimitsOfPass {...shown.report} />}
    </>
  );
}

function Progress({ stage, steps, runs, of, found }: CheckProgress): ReactNode {
  const text = useWords(OWN_WORDS);
  const { own } = text;
  return (
    <Note>
      {own.panel.status(own.stage(stage, own.stages[stage]), steps === undefined ? own.running(runs, of) : own.shrinking(steps))}{' '}
      <strong>{found && mistakeTitle(text, found.verdict)}</strong>
    </Note>
  );
}

function LimitsOfPass({ stages, unchecked, idleRate }: CheckReport): ReactNode {
  const { results, rules, panel } = useWords(OWN_WORDS).own;
  if (!stages.every(({ isSafeAndLive }) => isSafeAndLive)) return null;
  return (
    <>
      <Note>
        {results.evidence} {idleRate !== undefined && results.idleRate(idleRate)}
      </Note>
      {unchecked.length > 0 && (
        <details>
          <summary>{panel.unchecked}</summary>
          {unchecked.map((rule) => (
            <Note key={rule}>{rules[rule]}</Note>
          ))}
        </details>
      )}
    </>
  );
}

function passedText({ own }: OwnCatalogue, stages: readonly StoredStage[]): string {
  return own.panel.allPassed(
    stages.reduce((sum, { runs }) => sum + runs, 0),
    stages.length > 5,
  );
}

function statusText(text: OwnCatalogue, { id, problem, report, hasPassed, givenLogs }: Attempt): string {
  const { own, handlers, screen } = text;
  if (problem?.kind === 'source') return own.sourceProblem(problem.line, problem.text);
  if (problem?.kind === 'unavailable') return own.panel.unavailable(problem.text);
  if (problem !== undefined) return problem.kind === 'stuck' ? handlers.problem.time : own.panel.cancelled;
  if (report === undefined) return own.panel.starting;
  if (isPaperVariant(id)) {
    return screen.sentences([
      ...changeResultsText(own, report),
      ...(givenLogs === undefined ? [] : [own.paper.startedFromGiven]),
      ...(givenLogs === 'impossible' && !hasPassed ? [own.paper.impossibleGiven] : []),
    ]);
  }
  const passed = hasPassed ? [passedText(text, report.stages)] : [];
  return screen.sentences([...passed, ...verdictsOf(text, report)]);
}
