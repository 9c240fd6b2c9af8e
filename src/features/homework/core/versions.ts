/** The versions of one assignment. They share its seed, and an answer counts in each that has its question. */
import { type ProgramLoader, plainOf } from '#scenario';
import { fingerprintOf } from './documents.ts';
import {
  type Assignment,
  type Item,
  type QuestionIdentity,
  type Questions,
  type Result,
  withPremises,
  withQuestions,
  withVersion,
} from './format.ts';
import { digestOf, movedAnswer, pairPossibleQuestions, pairQuestions } from './question-identity.ts';
import { BrokenLessonError, emptyResult, type Worksheet, worksheetOf } from './worksheet.ts';

/** The questions of other versions, by fingerprint. */
export type Versions = Readonly<Record<string, Questions>>;

/** Returns the versions that an assignment lists, and those among `others`. One whose lesson does not play is left out. */
export async function versionsOf(assignment: Assignment, others: readonly Assignment[], loadProgram: ProgramLoader): Promise<Versions> {
  const related = others.filter(({ seed }) => seed === assignment.seed);
  const versions: Record<string, Questions> = { ...assignment.earlier };
  const own = fingerprintOf(assignment);
  for (const other of related) {
    const fingerprint = fingerprintOf(other);
    try {
      if (fingerprint !== own) versions[fingerprint] = (await worksheetOf(other, 'en', loadProgram)).questions;
    } catch (error) {
      if (!(error instanceof BrokenLessonError)) throw error;
    }
  }
  return Object.assign({}, ...related.map(({ earlier }) => earlier), versions);
}

/** Returns the assignment to hand out. It describes the earlier versions whose results do not describe their questions themselves. */
export function withEarlier(draft: Assignment, handedOut: readonly Assignment[], versions: Versions): Assignment {
  const own = fingerprintOf(draft);
  const needed = [...Object.keys(draft.earlier ?? {}), ...handedOut.filter(({ version }) => version < 3).map(fingerprintOf)];
  const earlier = Object.entries(versions).filter(([fingerprint]) => fingerprint !== own && needed.includes(fingerprint));
  return earlier.length === 0 ? draft : withVersion({ ...draft, earlier: Object.fromEntries(earlier) });
}

/** Variants follow from the fingerprint and the position. After an edit of `handedOut`, its items name those that students already have. */
export function keepVariants(handedOut: Assignment, edited: Assignment): Assignment {
  const fingerprint = fingerprintOf(handedOut);
  const gone = new Set(handedOut.items.flatMap((item, at) => (edited.items.includes(item) ? [] : at)));
  const pin = (item: Item, at: number): Item => {
    if ((item.type !== 'logs' && item.type !== 'decisions') || item.variants !== undefined) return item;
    // Undo gives copies of the items, and a change of points replaces one in place.
    const origin = [handedOut.items.indexOf(item), at, ...gone].find(
      (position) => handedOut.items[position] === item || (asksSame(handedOut.items[position], item) && gone.delete(position)),
    );
    return origin === undefined ? item : { ...item, variants: `${fingerprint} ${origin + 1}` };
  };
  return fingerprintOf(edited) === fingerprint ? edited : { ...edited, items: edited.items.map(pin) };
}

function asksSame(item: Item | undefined, other: Item): boolean {
  if (other.type === 'decisions') return item?.type === 'decisions' && item.role === other.role;
  return item?.type === 'logs' && other.type === 'logs' && item.question === other.question && item.nodes === other.nodes;
}

/** An answered question that the other version has changed or removed. `key` is its number in the student's version. */
export interface ChangedQuestion {
  readonly key: string;
  readonly text: string;
  /** The question of this version that may be a correction of it. */
  readonly successor?: Successor;
}

export interface Successor {
  readonly key: string;
  readonly text: string;
  /** Identifies the two questions, so that the teacher's decision lapses if either changes. */
  readonly digest: string;
}

interface CarriedResult {
  readonly result: Result;
  readonly changed: readonly ChangedQuestion[];
}

/** Returns the questions that a result has answered. One of version 2 does not describe their runs, which its assignment then supplies. */
function questionsOf(result: Result, seed: number, versions: Versions): Questions | undefined {
  const known = versions[result.assignment];
  if (result.questions === undefined) return known;
  if (result.seed !== seed) return undefined;
  const described = Object.entries(result.questions).map(([key, identity]) => [key, { run: known?.[key]?.run, ...identity }]);
  return Object.fromEntries(described);
}

/** Rewrites a result of another version for this one. Returns undefined if it belongs to another assignment, or to an unknown version. */
export function carryResult(sheet: Worksheet, from: Result, versions: Versions, pairing = pairQuestions): CarriedResult | undefined {
  const { seed, title } = sheet.assignment;
  const asked = questionsOf(from, seed, versions);
  const keys = pairing(asked ?? {}, sheet.questions);
  // A copy that became another assignment has the same seed.
  if (asked === undefined || (keys.size === 0 && from.title !== title)) return undefined;
  const premises = from.premises?.flatMap((key) => keys.get(key) ?? []) ?? [];
  const result = withPremises(emptyResult(sheet, from.student, from.name), premises);
  const otherVariants: Record<string, QuestionIdentity> = {};
  for (const [old, key] of keys) {
    const [before, now] = [asked[old], sheet.questions[key]] as [QuestionIdentity, QuestionIdentity];
    const [answer, solution] = [from.answers[old], from.solutions[old]];
    if (solution !== undefined) result.solutions[key] = solution;
    if (answer !== undefined) result.answers[key] = movedAnswer(answer, before, now);
    if (answer !== undefined && before.variant !== now.variant) otherVariants[key] = before;
  }
  const possible = pairPossibleQuestions(asked, sheet.questions);
  const changed = Object.keys({ ...from.answers, ...from.solutions }).flatMap((old): ChangedQuestion | [] => {
    if (keys.has(old)) return [];
    const key = possible.get(old) ?? '';
    const [before, now] = [asked[old], sheet.questions[key]];
    const digest = digestOf(...[before, now].map((each) => [each?.run, each?.text, each?.choices]));
    return {
      key: old,
      text: plainOf(before?.text ?? '', ' '),
      ...(now && { successor: { key, text: plainOf(now.text ?? '', ' '), digest } }),
    };
  });
  // A version that was edited as a file has other variants. An answer stays with the one that it was given for.
  const hasOtherVariants = Object.keys(otherVariants).length > 0;
  return {
    result: hasOtherVariants ? withQuestions(result, seed, { ...sheet.questions, ...otherVariants }) : result,
    changed,
  };
}
