/** The result of `flotilla own` in the form of Gradescope's `results.json`. */
import type { CheckOptions } from '#features/own-raft/core/check/check.ts';
import { STAGES, type Stage } from '#features/own-raft/core/check/stages.ts';
import { type DescribedReport, findingTexts, stageLine, stageName } from './own-report.ts';
import { printable } from './terminal.ts';

const POINTS = 20;
/** For a stage with nothing but departures. Six such stages lose less than one failed stage, so a safe program never scores below an unsafe one. */
const POINTS_WITH_DEPARTURES = 17;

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
  resultOf: (stage: Stage) => readonly [score: number, text: string],
): GradescopeResults {
  const outputOf = (text: string): Output => ({ output: printable(text), output_format: 'text' });
  const tests = stages.map((stage) => {
    const [score, text] = resultOf(stage);
    const status = score === POINTS ? ('passed' as const) : ('failed' as const);
    return { number: `${stage}`, name: stageName(stage), score, max_score: POINTS, status, ...outputOf(text) };
  });
  return { ...outputOf(summary), tests };
}

/** No points, for a program that could not be checked. */
export function unscoredResults(options: CheckOptions, reason: string): GradescopeResults {
  return resultsOf(options, reason, () => [0, 'Not run.']);
}

export function scoredResults(options: CheckOptions, report: DescribedReport): GradescopeResults {
  return resultsOf(options, report.results.join('\n'), (stage) => {
    const result = report.stages.find((each) => each.stage === stage);
    if (result === undefined) return [0, 'Not run.'];
    const score = result.passed ? POINTS : result.isSafeAndLive ? POINTS_WITH_DEPARTURES : 0;
    return [score, [stageLine(result), ...findingTexts(report, options, 'flotilla', stage)].join('\n\n')];
  });
}
