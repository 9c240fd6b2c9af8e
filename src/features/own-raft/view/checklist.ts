/** A check as the page shows it to a student: stages and problems in plain words. The command line names rules by their ids instead. */
import type { Frame } from '#sim';
import type { CheckFailure, CheckReport, StageResult } from '../core/check/check.ts';
import { isKeyOf, type OwnCatalogue, type Verdict, type VerdictText, verdictText } from './verdict-text.ts';

export const STAGES = [1, 2, 3, 4, 5, 6] as const;

export function stageState(result: Pick<StageResult, 'passed' | 'isSafeAndLive'> | undefined): 'waiting' | 'passed' | 'departs' | 'failed' {
  if (result === undefined) return 'waiting';
  if (result.passed) return 'passed';
  return result.isSafeAndLive ? 'departs' : 'failed';
}

/** Says how far a failed check came. Returns undefined if it failed the first stage, or none. */
export function reachedText({ own }: OwnCatalogue, { stages }: CheckReport): string | undefined {
  const passed = STAGES.findIndex((stage) => !stages.some((result) => result.stage === stage && result.passed));
  const hasNext = stages.some(({ stage }) => stage === passed + 1);
  return passed > 0 && hasNext ? own.panel.reached(passed) : undefined;
}

/** Returns the findings of a check, beginning with the one to fix first. */
export function problemsOf({ failure, faults, departures }: CheckReport): readonly CheckFailure[] {
  if (failure === undefined) return [];
  const fault = faults.at(-1);
  // The cause shows the call to fix, so it comes before its consequence. An exception has its own line.
  const cause = departures.find(({ verdict }) => verdict.rule === fault?.verdict.cause?.rule);
  const first = fault?.verdict.rule === 'program-failed' ? fault : (cause ?? fault ?? failure);
  const others = departures.filter(({ verdict }) => faults.every((each) => each.verdict.rule !== verdict.rule));
  return [...new Set([first, ...faults, ...others])];
}

/** Returns the two verdicts of a student's program: whether it is safe and live, and whether it follows Figure 2. */
export function verdictsOf({ own: { results, panel } }: OwnCatalogue, { stages, faults }: CheckReport): readonly string[] {
  const isSafeAndLive = stages.every((stage) => stage.isSafeAndLive);
  const departs = stages.some(({ departures }) => departures.length > 0) || faults.some(({ verdict }) => verdict.isBreach);
  return [results.safeAndLive(isSafeAndLive), departs ? panel.departs : results.follows(isSafeAndLive)];
}

/** Returns undefined if the verdict names no rule of the referee. */
export function mistakeTitle({ own }: OwnCatalogue, { node, rule }: Verdict): string | undefined {
  return isKeyOf(own.mistakes, rule) ? own.panel.mistake(node, own.mistakes[rule]) : undefined;
}

/** Shows an encoded write as the picture does, for example as x=1. */
function withPlainWrites(value: string): string {
  return value.replace(/\[\d+,\d+,\d+,"put","([^"\\]*)","([^"\\]*)"\]/g, '$1=$2');
}

/** Says what `onTimer` left undone. Returns undefined unless the frame's call is the timer of a follower or a candidate. */
function firedTimerText({ own }: OwnCatalogue, frame: Frame): { readonly mistake: string; readonly advice: string } | undefined {
  const call = frame.handled?.at(-1);
  if (call === undefined || call.problem !== undefined || call.input.type !== 'timer' || call.before.role === 'leader') return undefined;
  return call.after.currentTerm > call.before.currentTerm ? own.firedTimer.notSetAgain : own.firedTimer.noElection;
}

export function problemText(text: OwnCatalogue, { cause, ...verdict }: Verdict, frame: Frame, isChangedRule: boolean): VerdictText {
  const { mistakes, panel } = text.own;
  const values = { found: withPlainWrites(verdict.found), expected: withPlainWrites(verdict.expected) };
  // Two writes of the same value differ only in their raw form.
  const full = verdictText(text, values.found === values.expected ? verdict : { ...verdict, ...values }, frame, isChangedRule, true);
  const fired = verdict.rule === 'election-timer' ? firedTimerText(text, frame) : undefined;
  if (fired !== undefined) return { ...full, title: panel.mistake(verdict.node, fired.mistake), rule: fired.advice };
  const causes = cause !== undefined && isKeyOf(mistakes, cause.rule) ? [panel.cause(cause.node, mistakes[cause.rule])] : [];
  // The rules also serve programs in other languages. In the editor, their example must work when it is copied.
  const rule = verdict.rule === 'election-timer' ? full.rule.replace('setTimer(', 'this.env.setTimer(') : full.rule;
  return { ...full, title: mistakeTitle(text, verdict) ?? full.title, rule: text.screen.sentences([rule, ...causes]) };
}
