/** The failed checks for valid steps that keep a file from checking what it says. */
import { type NodeRef, writeNode } from '../line.ts';
import type { FileStep } from '../read.ts';
import type { Expectation, Mistake } from '../run-result.ts';
import { inBothLanguages, type Phrase } from './text/index.ts';

/** Returns the checks in the order of their lines. An expectation does not count as passed if its own line has a mistake. */
export function withMistakes(expectations: readonly Expectation[], mistakes: readonly Expectation[]): readonly Expectation[] {
  if (mistakes.length === 0) return expectations;
  const kept = expectations.filter(({ ok, line }) => !ok || mistakes.every((mistake) => mistake.line !== line));
  return [...kept, ...mistakes].sort((a, b) => a.line - b.line);
}

/** A mistake of a step, apart from the place in the run at which it was found. */
export type StepMistake = Omit<Expectation, 'frame' | 'time'>;

function mistakeOf({ line, text }: FileStep, mistake: Mistake, hint: Phrase): StepMistake {
  return { line, text, ok: false, mistake, hint: inBothLanguages(hint) };
}

/** Returns the text of an expectation with another word before its time. */
export function withLimit({ text }: FileStep, keyword: 'for' | 'within'): string {
  return text.replace(/\w+(?=\s+\S+$)/, keyword);
}

/** Matches an expectation that spells out `safe`. */
const NO_VIOLATIONS = /expect\s+violations\s*(?:==\s*0|<\s*1)\s+(?:within|by)\s/;

export function waitsForSafety({ text, action }: FileStep): boolean {
  if (action.type !== 'expect' || action.by === undefined || action.throughout) return false;
  return action.claim.subject?.keyword === 'safe' || NO_VIOLATIONS.test(text);
}

export function safeWithin(step: FileStep): StepMistake {
  return mistakeOf(step, 'safe-within', (words) => words.safeAtOnce(withLimit(step, 'for')));
}

export function passedDeadline(step: FileStep): StepMistake {
  return mistakeOf(step, 'passed-deadline', (words) => words.deadlinePassed(withLimit(step, 'within')));
}

export function otherTerm(step: FileStep): StepMistake {
  const withSign = (sign: string): string => step.text.replace(/expect\s+term/, `$& ${sign}`);
  return mistakeOf(step, 'other-term', (words) => words.atLeastTerm(withSign('=='), withSign('>=')));
}

export function legacyChange(step: FileStep): StepMistake {
  return mistakeOf(step, 'legacy-change', (words) => words.oneChangeOnly(step.text.replace(/\s+v1$/, '')));
}

/** `role` is how the step names its node. */
export function runningRole(step: FileStep, role: NodeRef): StepMistake {
  const corrected = step.text.replace(/\b(?:leader|follower\w*(?:\(\s*\d+\s*\))?)(?=[^:]*$)/, 'chosen');
  return mistakeOf(step, 'running-role', (words) => words.nameFirst(writeNode(role), corrected));
}

export function isRole({ type }: NodeRef): boolean {
  return type === 'leader' || type === 'follower';
}

/** A word such as `follower2` was read as the first follower. `isDefined` says whether a `let` step defines a word. */
export function misreadFollower(step: FileStep, word: string, isDefined: (name: string) => boolean): StepMistake {
  return mistakeOf(step, 'follower-prefix', correctionOf(step.text, word, isDefined));
}

/** Matches a quoted text, or else a word that only begins with `follower` and is not the key of a request. */
const QUOTED_OR_MISREAD = /"(?:[^"\\]|\\.)*"|(?<!\b(?:put|get|delete|value) +)\bfollower[\w-]*\w/g;

function correctionOf(text: string, word: string, isDefined: (name: string) => boolean): Phrase {
  const replaced = (replace: (word: string) => string): string => {
    // A question's condition is checked at a later step, whose text lacks the word.
    if (!text.includes(word)) return replace(word);
    return text.replace(QUOTED_OR_MISREAD, (found) => (found.startsWith('"') ? found : replace(found)));
  };
  const meant = (each: string): string => (isDefined(each) ? shortName(each) : numberedFollower(each));
  if (isDefined(word)) return (words) => words.renameFollower(word, shortName(word), replaced(meant));
  if (word !== 'followers') return (words) => words.numberFollower(replaced(meant));
  const [first = '', second = ''] = [1, 2].map((place) => replaced(() => `follower(${place})`));
  return (words) => words.nameEachFollower(first, second);
}

/** Turns `follower2` into `f2`. */
function shortName(word: string): string {
  return `f${word.slice('follower'.length).replace(/\W/g, '').toLowerCase()}`;
}

/** Turns `follower2` into `follower(2)`. */
function numberedFollower(word: string): string {
  const [place = '1'] = /[1-9]\d*/.exec(word) ?? [];
  return `follower(${place})`;
}
