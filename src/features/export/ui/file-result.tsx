/** The scenario editor's report: the errors in its text or, once the file has been played, the result of its run. */

import { type ReactNode, useEffect, useRef } from 'react';
import type { FileProblem, FileRun, ScenarioFile } from '#scenario';
import type { Finding } from '#ui/controls/editor/raft-editor.tsx';
import { useWords } from '#ui/feature-text.ts';
import { mayNeedUpdate } from '#ui/kit/files.ts';
import { UpdateOffer } from '#ui/kit/screens.ts';
import { expectationCounts, failedExpectationText, fileTroubleText, fileWarningText } from '#view/export';
import type { Catalogue } from '#view/text';
import { EXPORT_WORDS } from '#view/text';
import styles from './export.module.css';

/** Returns the failures, and then the warnings. */
export function findingsOfRun(text: Catalogue, { expectations, trouble, warnings }: FileRun): readonly Finding[] {
  const error = (line: number, message: string): Finding => ({ line, severity: 'error', message });
  return [
    ...expectations.filter(({ ok }) => !ok).map((each) => error(each.line, failedExpectationText(text, each))),
    ...(trouble === undefined ? [] : [error(trouble.line, fileTroubleText(text, trouble))]),
    ...warnings.map((each): Finding => ({ line: each.line, severity: 'warning', message: fileWarningText(text, each) })),
  ];
}

/** Is empty for a run that has nothing to report. */
function summaryOf(text: Catalogue, { expectations, trouble, warnings }: FileRun): string {
  const { file: words } = EXPORT_WORDS[text.language].exports;
  if (trouble !== undefined) return words.ended;
  return text.screen.sentences([
    ...expectationCounts(text, expectations),
    ...(warnings.length > 0 ? [words.warnings(warnings.length)] : []),
  ]);
}

interface StatusProps {
  readonly problems: readonly FileProblem[];
  readonly file: ScenarioFile | undefined;
  readonly run: FileRun | undefined;
  readonly findings: readonly Finding[];
  readonly onGo: (finding: Finding) => void;
}

export function Status({ problems, file, run, findings, onGo }: StatusProps): ReactNode {
  const text = useWords(EXPORT_WORDS);
  const { file: words } = text.exports;
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (run !== undefined) box.current?.scrollIntoView({ block: 'nearest' });
  }, [run]);
  const faultyLines = file === undefined ? problems.length : new Set(findings.map(({ line }) => line)).size;
  const ofText = file === undefined || faultyLines > 0 ? words.problems(faultyLines) : words.good(file.steps.length);
  return (
    <div ref={box} className={styles.problems}>
      <p id="export-lint" role="status" data-bad={findings.length > 0}>
        {(run && summaryOf(text, run)) || ofText}
        {mayNeedUpdate(problems) && <UpdateOffer />}
      </p>
      {findings.length > 0 && (
        <ul>
          {findings.map((finding) => {
            const { line, column, message } = finding;
            const label = column === undefined ? words.line(line, message) : words.place(line, column, message);
            return (
              <li key={label}>
                <button type="button" className={styles.problem} onClick={() => onGo(finding)}>
                  {label}
                </button>
              </li>
            );
          })}
        </ul>
      )}
    </div>
  );
}

/** Lists the expectations that were met, and the scenes. */
export function Outcome({ run: { expectations, beats } }: { readonly run: FileRun }): ReactNode {
  const { file: words } = useWords(EXPORT_WORDS).exports;
  const met = expectations.filter(({ ok }) => ok);
  return (
    <>
      {met.length > 0 && (
        <ol className={styles.outcome}>
          {met.map(({ line, text, frame }) => (
            <li key={line}>{words.met(text, frame)}</li>
          ))}
        </ol>
      )}
      {beats.length > 0 && (
        <dl className={styles.beats}>
          {beats.map(({ frame, name, note }) => (
            <div key={`${frame} ${name}`}>
              <dt>{name}</dt>
              <dd>{note}</dd>
            </div>
          ))}
        </dl>
      )}
    </>
  );
}
