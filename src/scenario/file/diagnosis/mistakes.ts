/** The failed checks for valid steps that keep a file from checking what it says. */
import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import type { FileStep } from '../read.ts';
import type { Expectation } from '../run-result.ts';
import { inBothLanguages, type Phrase } from './text/index.ts';

/** Returns the checks in the order of their lines. An expectation does not count as passed if its own line has a mistake. */
export function withMistakes(expectations: readonly Expectation[], mistakes: readonly Expectation[]): readonly Expectation[] {
  if (mistakes.length === 0) return expectations;
  const kept = expectations.filter(({ ok, line }) => !ok || mistakes.every((mistake) => mistake.line !== line));
  return [...kept, ...mistakes].sort((a, b) => a.line - b.line);
}

/** `corrected` is the step with `for` in place of `within` or `by`. */
export function safeWithin({ line, text }: FileStep, corrected: string, { number, time }: Frame): Expectation {
  const hint = inBothLanguages((words) => words.safeAtOnce(corrected));
  return { line, text, ok: false, frame: number, time, mistake: 'safe-within', hint };
}

/** A word such as `follower2` was read as the first follower, which is node `id`. `isDefined` says whether a `let` step defines a word. */
export function misreadFollower(step: FileStep, word: string, id: NodeId, frame: Frame, isDefined: (name: string) => boolean): Expectation {
  const actual = inBothLanguages((words) => words.misread(word, id));
  const hint = inBothLanguages(correctionOf(step.text, word, isDefined));
  return { line: step.line, text: step.text, ok: false, frame: frame.number, time: frame.time, mistake: 'follower-prefix', actual, hint };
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
