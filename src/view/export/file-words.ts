/** What is wrong with a scenario file or with its run, as a sentence; names for files. */
import { type CommandNote, LIMITS } from '#sim';
import type { Catalogue, Language } from '../text/catalogue.ts';

type ConditionCode = Parameters<Catalogue['breakpoints']['problem']>[0];

interface Problem {
  readonly code: keyof Catalogue['exports']['problem'];
  readonly found: string;
  readonly missing?: string;
  readonly meant?: string;
  readonly refusal?: { readonly kind: keyof Catalogue['exports']['refusal']; readonly option: string; readonly detail: string };
  readonly condition?: { readonly code: ConditionCode; readonly at: number; readonly found: string };
  readonly advice?: { readonly text: Translated };
}

type Translated = Readonly<Record<Language, string>>;
type Pitfall = keyof Catalogue['exports']['pitfall'];
type WarningReason = CommandNote | Pitfall | 'legacy-change' | 'unstated-options' | 'at-limit' | 'versus-no-command' | 'versus-many-nodes';

interface Diagnosis {
  readonly actual?: Translated;
  readonly hint?: Translated;
}

export function fileProblemText(text: Catalogue, problem: Problem): string {
  const { screen, exports, language } = text;
  const { meant, refusal, advice } = problem;
  if (refusal !== undefined) return exports.refusal[refusal.kind](refusal.option, refusal.detail);
  const cause = problem.condition ? conditionCause(text, problem.condition) : causeOf(text, problem);
  const remedy = advice?.text[language] ?? (meant && exports.meant(meant));
  return remedy ? screen.sentences([cause, remedy]) : cause;
}

/** Most of these errors come from a short condition, for which advice about expressions would mislead. */
function conditionCause({ exports, breakpoints }: Catalogue, { code, found }: NonNullable<Problem['condition']>): string {
  if (found === '=' || code === 'not-condition' || code === 'empty') return exports.problem.condition('');
  if (code === 'unknown-name' || code === 'unexpected') return exports.problem.unexpected(found);
  return exports.problem.condition(breakpoints.reason(code, found));
}

function causeOf({ exports }: Catalogue, { code, found, missing }: Problem): string {
  if (missing !== undefined) return exports.missingArgument(missing);
  const [least = '', most] = found.split('-');
  return exports.problem[code](code === 'bad-number' && most === `${Number.MAX_SAFE_INTEGER}` ? exports.atLeast(least) : found);
}

/** Adds what was found, and the remedy, to a sentence. */
function withDiagnosis({ screen, language }: Catalogue, sentence: string, { actual, hint }: Diagnosis): string {
  return screen.sentences([sentence, ...[actual, hint].flatMap((part) => part?.[language] ?? [])]);
}

export function failedExpectationText(text: Catalogue, failure: Diagnosis & { readonly text: string; readonly frame: number }): string {
  return withDiagnosis(text, text.exports.file.unmet(failure.text, failure.frame), failure);
}

export function fileTroubleText(
  text: Catalogue,
  trouble: Diagnosis & { readonly code: keyof Catalogue['exports']['trouble']; readonly found: string },
): string {
  return withDiagnosis(text, text.exports.trouble[trouble.code](trouble.found), trouble);
}

/** Says why a step had no effect or probably means something else, or which options are missing. */
export function fileWarningText(text: Catalogue, warning: Diagnosis & { readonly reason: WarningReason }): string {
  return withDiagnosis(text, warningReason(text, warning.reason), warning);
}

function warningReason({ events, exports, manual }: Catalogue, reason: WarningReason): string {
  if (reason === 'at-limit') return manual.atLimit(LIMITS.deliveries, LIMITS.timerEvents);
  if (reason === 'unstated-options') return exports.unstatedOptions;
  if (reason === 'versus-no-command') return exports.versusNoCommand;
  if (reason === 'versus-many-nodes') return exports.problem['not-comparable']('many-nodes');
  if (reason === 'legacy-change') return exports.legacyChange;
  const isPitfall = (each: string): each is Pitfall => Object.hasOwn(exports.pitfall, each);
  return isPitfall(reason) ? exports.pitfall[reason] : events.note[reason];
}

/** A scenario's name as a part of a file's name: nothing but letters, digits and hyphens. */
export function fileStem(name: string): string {
  const stem = name
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .replaceAll(/^-+|-+$/g, '')
    .slice(0, 40);
  return stem === '' ? 'run' : stem;
}
