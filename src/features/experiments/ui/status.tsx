/** The status of a plot: progress, the safety verdict, and problems. */

import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { FileProblem, RunId } from '#scenario';
import { Button, TextButton } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { fileProblemText } from '#view/export';
import { EXPORT_WORDS } from '#view/text';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { incidentText, type Report } from '../view/report.ts';
import styles from './experiments.module.css';
import type { Job } from './job.ts';

export function Progress({ job }: { readonly job: Job }): ReactNode {
  const { experiments: words } = useWords(EXPERIMENT_WORDS);
  const { status, result, error } = useStore(job.store);
  if (status === 'done') return null;
  const count = words.progress(result.trialCount, job.total);
  return (
    <div className={styles.row}>
      {status !== 'asking' && <progress max={job.total} value={result.trialCount} aria-label={count} />}
      <span>{status === 'asking' ? words.large(job.total) : count}</span>
      <Button kind={status === 'running' ? 'quiet' : 'strong'} onClick={() => (status === 'running' ? job.cancel() : job.start())}>
        {{ asking: words.run, running: words.cancel, stopped: words.resume }[status]}
      </Button>
      {error !== undefined && (
        <p role="alert" className={styles.error}>
          {words.failed(error)}
        </p>
      )}
    </div>
  );
}

/** Tells a screen reader that the last run has ended, with the result. */
export function Completion({ job, report }: { readonly job: Job; readonly report: Report }): ReactNode {
  return (
    <p role="status" className="hidden-text">
      {report.result.trialCount === job.total && `${report.words.finished} ${report.headline()}`}
    </p>
  );
}

export function Verdict({ report: { result, verdict } }: { readonly report: Report }): ReactNode {
  return (
    <span className={styles.verdict} data-safe={result.violations === 0}>
      {result.trialCount > 0 && `${result.violations === 0 ? '✓' : '✗'} ${verdict}`}
    </span>
  );
}

interface IncidentsProps {
  readonly report: Report;
  readonly kind: 'violations' | 'others';
  readonly onSelect?: (run: RunId) => void;
}

export function Incidents({ report, kind, onSelect }: IncidentsProps): ReactNode {
  const text = useWords(EXPERIMENT_WORDS);
  const isViolation = kind === 'violations';
  const incidents = report.result.incidents.filter(({ type }) => (type === 'violation') === isViolation);
  return incidents.map((incident) => (
    <p
      key={incidentText(text, { ...incident, runs: 0 })}
      className={isViolation ? styles.error : styles.note}
      role={isViolation ? 'alert' : undefined}
    >
      {incidentText(text, incident)}{' '}
      {onSelect && <TextButton onClick={() => onSelect(incident.first)}>{text.experiments.showFirst}</TextButton>}
    </p>
  ));
}

/** Names the first problem of a text. */
export function Problem({ problems: [first] }: { readonly problems: readonly FileProblem[] }): ReactNode {
  const text = useWords(EXPERIMENT_WORDS);
  return (
    first && (
      <p role="alert" className={styles.error}>
        {EXPORT_WORDS[text.language].exports.file.place(first.line, first.column, fileProblemText(text, first))}
      </p>
    )
  );
}
