/** What is wrong with a scenario file or with its run, as a sentence. */

import { type CommandNote, LIMITS } from '#sim';
import type { Catalogue, Language, Words } from '../text/catalogue.ts';
import { FILE_ERRORS_EN } from '../text/en/file-errors.ts';
import { EXPORT_WORDS } from '../text/index.ts';
import { FILE_ERRORS_ZH } from '../text/zh/file-errors.ts';

type FileErrors = Words<typeof FILE_ERRORS_EN>;

const FILE_ERRORS: Readonly<Record<Language, FileErrors>> = { en: FILE_ERRORS_EN, zh: FILE_ERRORS_ZH };

type ConditionCode = Parameters<Catalogue['breakpoints']['problem']>[0];

interface Problem {
  readonly code: keyof FileErrors['problem'];
  readonly found: string;
  readonly missing?: string;
  readonly meant?: string;
  readonly refusal?: { readonly kind: keyof FileErrors['refusal']; readonly option: string; readonly detail: string };
  readonly condition?: { readonly code: ConditionCode; readonly at: number; readonly found: string };
  readonly advice?: { readonly text: Translated };
}

type Translated = Readonly<Record<Language, string>>;
type Pitfall = keyof FileErrors['pitfall'];
type WarningReason = CommandNote | Pitfall | 'legacy-change' | 'unstated-options' | 'short-timeout' | 'at-limit';

interface Diagnosis {
  readonly actual?: Translated;
  readonly hint?: Translated;
}

export function fileProblemText(text: Catalogue, problem: Problem): string {
  const { screen, language } = text;
  const errors = FILE_ERRORS[language];
  const { meant, refusal, advice } = problem;
  if (refusal !== undefined) return errors.refusal[refusal.kind](refusal.option, refusal.detail);
  const cause = problem.condition ? conditionCause(text, problem.condition) : causeOf(text, problem);
  const remedy = advice?.text[language] ?? (meant && errors.meant(meant));
  return remedy ? screen.sentences([cause, remedy]) : cause;
}

/** Most of these errors come from a short condition, for which advice about expressions would mislead. */
function conditionCause({ language, breakpoints }: Catalogue, { code, found }: NonNullable<Problem['condition']>): string {
  const errors = FILE_ERRORS[language];
  if (found === '=' || code === 'not-condition' || code === 'empty') return errors.problem.condition('');
  if (code === 'unknown-name' || code === 'unexpected') return errors.problem.unexpected(found);
  return errors.problem.condition(breakpoints.reason(code, found));
}

function causeOf({ language }: Catalogue, { code, found, missing }: Problem): string {
  const errors = FILE_ERRORS[language];
  if (missing !== undefined) return errors.missingArgument(missing);
  const [least = '', most] = found.split('-');
  return errors.problem[code](code === 'bad-number' && most === `${Number.MAX_SAFE_INTEGER}` ? errors.atLeast(least) : found);
}

/** Adds what was found, and the remedy, to a sentence. */
function withDiagnosis({ screen, language }: Catalogue, sentence: string, { actual, hint }: Diagnosis): string {
  return screen.sentences([sentence, ...[actual, hint].flatMap((part) => part?.[language] ?? [])]);
}

interface Failure extends Diagnosis {
  readonly text: string;
  readonly frame: number;
  readonly mistake?: string;
}

/** A mistake that was found before the run began names no step, because its hint says all. */
export function failedExpectationText(text: Catalogue, failure: Failure): string {
  const { mistake, frame, actual, hint } = failure;
  if (mistake !== undefined && frame === 0 && actual === undefined && hint !== undefined) return hint[text.language];
  return withDiagnosis(text, EXPORT_WORDS[text.language].exports.file.unmet(failure.text, frame), failure);
}

export function fileTroubleText(
  text: Catalogue,
  trouble: Diagnosis & { readonly code: keyof FileErrors['trouble']; readonly found: string },
): string {
  return withDiagnosis(text, FILE_ERRORS[text.language].trouble[trouble.code](trouble.found), trouble);
}

/** Says why a step had no effect or probably means something else, or which options are missing. */
export function fileWarningText(text: Catalogue, warning: Diagnosis & { readonly reason: WarningReason }): string {
  return withDiagnosis(text, warningReason(text, warning.reason), warning);
}

function warningReason({ events, language, manual }: Catalogue, reason: WarningReason): string {
  const errors = FILE_ERRORS[language];
  if (reason === 'at-limit') return manual.atLimit(LIMITS.deliveries, LIMITS.timerEvents);
  if (reason === 'unstated-options') return errors.unstatedOptions;
  if (reason === 'short-timeout') return errors.shortTimeout;
  if (reason === 'legacy-change') return errors.legacyChange;
  const isPitfall = (each: string): each is Pitfall => Object.hasOwn(errors.pitfall, each);
  return isPitfall(reason) ? errors.pitfall[reason] : events.note[reason];
}

interface LineResult {
  readonly line: number;
  readonly ok: boolean;
  readonly mistake?: string;
}

/** Counts the lines that have a mistake apart from the expectations, because such a line has checked nothing. */
export function expectationCounts({ language }: Catalogue, results: readonly LineResult[]): readonly string[] {
  const {
    exports: { file: words },
  } = EXPORT_WORDS[language];
  const checked = results.filter(({ mistake }) => mistake === undefined);
  const mistakenLines = new Set(results.filter(({ mistake }) => mistake !== undefined).map(({ line }) => line));
  return [
    ...(mistakenLines.size > 0 ? [words.problems(mistakenLines.size)] : []),
    ...(checked.length > 0 ? [words.held(checked.filter(({ ok }) => ok).length, checked.length)] : []),
  ];
}
