/** The result of `flotilla own` in the form of Gradescope's `results.json`. */
import type { CheckOptions } from '#features/own-raft/core/check/check.ts';
import { STAGES, type Stage } from '#features/own-raft/core/check/stages.ts';
import { OWN_EN } from '#features/own-raft/text/en.ts';
import { resultsText } from '#features/own-raft/view/results.ts';
import { type DescribedReport, findingText, stageLine, stageName } from './own-report.ts';
import { printable } from './terminal.ts';

const POINTS = 20;

/** The format `text` keeps a student's output from being read as HTML. */
interface Output {
  readonly output: string;
  readonly output_format: 'text';
}

export interface GradescopeResults extends Output {
  readonly tests: readonly (Output & {
    readonly number: string;
    readonly name: string;
    readonly score: number;
    readonly max_score: number;
    readonly status: 'passed' | 'failed';
  })[];
}

function resultsOf(
  { stages = STAGES }: CheckOptions,
  summary: string,
  resultOf: (stage: Stage) => readonly [passed: boolean, text: string],
): GradescopeResults {
  const outputOf = (text: string): Output => ({ output: printable(text), output_format: 'text' });
  const tests = stages.map((stage) => {
    const [passed, text] = resultOf(stage);
    const status = passed ? ('passed' as const) : ('failed' as const);
    return { number: `${stage}`, name: stageName(stage), score: passed ? POINTS : 0, max_score: POINTS, status, ...outputOf(text) };
  });
  return { ...outputOf(summary), tests };
}

/** No points, for a program that could not be checked. */
export function unscoredResults(options: CheckOptions, reason: string): GradescopeResults {
  return resultsOf(options, reason, () => [false, 'Not run.']);
}

export function scoredResults(options: CheckOptions, report: DescribedReport): GradescopeResults {
  return resultsOf(options, resultsText(OWN_EN, report).join('\n'), (stage) => {
    const result = report.stages.find((each) => each.stage === stage);
    if (result === undefined) return [false, 'Not run.'];
    const findings = [...report.departures, ...report.faults].filter((finding) => finding.stage === stage);
    return [result.passed, [stageLine(result), ...findings.map((finding) => findingText(finding, 'flotilla'))].join('\n\n')];
  });
}
