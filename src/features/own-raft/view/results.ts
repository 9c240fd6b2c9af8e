/** The results of a whole check, for the page and for the command line. */
import type { CheckReport } from '../core/check/check.ts';
import { isUnsafe } from '../core/check/trial.ts';
import type { OwnCatalogue } from './verdict-text.ts';

type OwnWords = OwnCatalogue['own'];

/** The two results of a student's program, and the rules that could not be checked. */
export function resultsText({ results: words }: OwnWords, { stages, unchecked, faults, idleRate }: CheckReport): readonly string[] {
  const isSafeAndLive = stages.every((stage) => stage.isSafeAndLive);
  const verdicts = faults.map(({ verdict }) => verdict);
  const breaches = [...new Set(verdicts.flatMap(({ rule, isBreach }) => (isBreach ? rule : [])))];
  const harms = [...new Set(verdicts.flatMap(({ rule, field, isBreach }) => (isBreach ? [] : rule === 'violation' ? field : rule)))];
  const departures = [...new Set([...stages.flatMap((stage) => stage.departures), ...breaches])];
  return [
    words.safeAndLive(isSafeAndLive),
    breaches.length > 0 && words.breached(breaches),
    harms.length > 0 && words.harmed(harms),
    departures.length > 0 ? words.departs(departures) : words.follows(isSafeAndLive),
    isSafeAndLive && unchecked.length > 0 && words.unchecked(unchecked),
    isSafeAndLive && idleRate !== undefined && words.idleRate(idleRate),
    isSafeAndLive && words.evidence,
  ].filter((line) => line !== false);
}

/** The two answers for a changed rule: safety and progress. */
export function changeResultsText({ paper: words }: OwnWords, { stages, faults, safetyRuns }: CheckReport): readonly string[] {
  const runs = stages.reduce((sum, stage) => sum + stage.runs, 0);
  if (faults.length === 0) return [words.noViolation(runs)];
  const other = faults.find(({ verdict }) => !isUnsafe(verdict));
  const safety = faults.some(({ verdict }) => isUnsafe(verdict))
    ? words.unsafe
    : safetyRuns > 0
      ? words.safeSoFar(safetyRuns)
      : words.safetyUnknown;
  const progress = other === undefined ? words.progressUnknown : other.verdict.rule === 'program-failed' ? words.crashes : words.stalls;
  return [safety, progress];
}
