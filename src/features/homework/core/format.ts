/** The two stored formats of homework: an assignment and a student's result. Both are JSON, in a file or packed into a link. */

import * as v from 'valibot';
import { DECISION_ROLES, FILE_LIMIT, RULE_CHANGE_OUTCOMES } from '#scenario';

export const HOMEWORK_LIMITS = {
  items: 30,
  /** Generated questions in one item. */
  count: 10,
  /** UTF-16 units of a title, a student id or a name. */
  text: 80,
  /** UTF-16 units of the description of a changed rule. */
  description: 400,
  /** UTF-16 units of the instructions. */
  instructions: 2_000,
  /** Points of one item. */
  points: 100,
  /** UTF-16 units of an assignment or a result. */
  document: 1_000_000,
  results: 5_000,
  /** Files in the folders that are graded at once. Each archive has the limits of `INPUT_LIMITS`. */
  files: 200_000,
  /** Bytes of a text file or a class list. An export of a course system can hold the links of a whole class. */
  textBytes: 16 * 1_048_576,
  /** Bytes of an office document or a mail, which can hold pictures. */
  containerBytes: 64 * 1_048_576,
  /** Bytes and lines of one mail, without its pictures, films and PDF files. */
  messageBytes: 16 * 1_048_576,
  messageLines: 800_000,
  /** Rows of a class list that are not empty, its columns, and the cells of those rows. */
  listRows: 50_000,
  listColumns: 2_000,
  listCells: 1_000_000,
  /** The value of a full score in a class list. */
  outOf: 100_000,
  /** The student's commands in one solution. */
  solutionCommands: 500,
  /** A solution that adds more nodes than this must reach its goal in proportionally fewer events. */
  solutionNodes: 2,
  printedVariants: 100,
  /** UTF-16 units of the results and class lists that a browser keeps, for all assignments together. */
  keptGrading: 2_000_000,
} as const;

export const QUESTION_KINDS = ['electable', 'entry', 'possible', 'repair'] as const;
export type QuestionKind = (typeof QUESTION_KINDS)[number];

export const DECISION_SETS = [
  ...DECISION_ROLES,
  'pitfalls',
  'elections',
  'replication',
  'repair',
  'restriction',
  'commit-rule',
  'persistence',
] as const;

export const QUESTION_SIZES = [3, 5] as const;

const wholeNumber = (least: number, most: number) => v.pipe(v.number(), v.integer(), v.minValue(least), v.maxValue(most));
const SHORT_TEXT = v.pipe(v.string(), v.maxLength(HOMEWORK_LIMITS.text));
const DESCRIPTION = v.pipe(v.string(), v.maxLength(HOMEWORK_LIMITS.description));
const KEY = v.pipe(v.string(), v.regex(/^\d+\.\d+$/));
/** Shared equally by the item's questions. Without it, each question is worth one point. */
const POINTS = v.optional(wholeNumber(1, HOMEWORK_LIMITS.points));

const FINGERPRINT = v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/));
const SEED = wholeNumber(0, 0xffff_ffff);
const WORDING = v.pipe(v.string(), v.maxLength(HOMEWORK_LIMITS.instructions));

const QUESTION_IDENTITY = v.strictObject({
  /** A digest of the kind of question and of the situation that it is about. */
  about: SHORT_TEXT,
  /** A digest of all that decides the correct answer, apart from the author's key. Earlier formats lack it. */
  run: v.optional(SHORT_TEXT),
  text: v.optional(WORDING),
  choices: v.optional(v.array(WORDING)),
  /** The positions of the correct choices, from 0. */
  right: v.optional(v.array(v.number())),
  /** Seeds a generated question, together with the student's id. */
  variant: v.optional(SHORT_TEXT),
});
const QUESTIONS = v.record(KEY, QUESTION_IDENTITY);

/** The fingerprint and the item number with which a generated item was first handed out. They seed its variants. */
const VARIANTS = v.optional(v.pipe(v.string(), v.regex(/^[0-9a-f]{16} \d\d?$/)));

const ITEM = v.variant('type', [
  // The text of a lesson or challenge. A built-in one is copied in, so that a later release cannot change what is graded.
  v.strictObject({
    type: v.literal('lesson'),
    source: v.pipe(v.string(), v.maxLength(FILE_LIMIT)),
    /** The reference to the author's draft from which the text was copied. */
    draft: v.optional(SHORT_TEXT),
    points: POINTS,
  }),
  v.strictObject({
    type: v.literal('logs'),
    question: v.picklist(QUESTION_KINDS),
    nodes: v.picklist(QUESTION_SIZES),
    count: wholeNumber(1, HOMEWORK_LIMITS.count),
    /** With 2, entry questions include the trap of Figure 8. Items without it keep the variants that they were handed out with. */
    generator: v.optional(v.literal(2)),
    variants: VARIANTS,
    points: POINTS,
  }),
  // One decision of each kind that the role has, or one for each common mistake.
  v.strictObject({ type: v.literal('decisions'), role: v.picklist(DECISION_SETS), variants: VARIANTS, points: POINTS }),
  // "Is Raft still correct with this change?" `link` opens the changed program, relative to the page.
  v.strictObject({
    type: v.literal('change'),
    text: DESCRIPTION,
    zh: v.optional(DESCRIPTION),
    outcome: v.picklist(RULE_CHANGE_OUTCOMES),
    link: v.pipe(v.string(), v.regex(/^[?#]\S+$/)),
    points: POINTS,
  }),
]);

export const ASSIGNMENT_VERSION = 6;
export const RESULT_VERSION = 4;

export const ASSIGNMENT = v.strictObject({
  format: v.literal('flotilla-assignment'),
  version: v.picklist([1, 2, 3, 4, 5, ASSIGNMENT_VERSION]),
  title: SHORT_TEXT,
  instructions: v.optional(v.pipe(v.string(), v.maxLength(HOMEWORK_LIMITS.instructions))),
  /** Only shown; a late result is graded like any other. */
  due: v.optional(v.pipe(v.string(), v.isoDate())),
  /** Makes the variants of two assignments differ even for the same student. All versions of one assignment share it. */
  seed: SEED,
  items: v.pipe(v.array(ITEM), v.maxLength(HOMEWORK_LIMITS.items)),
  /** The questions of earlier versions, by their fingerprint. */
  earlier: v.optional(v.record(FINGERPRINT, QUESTIONS)),
});

export const RESULT = v.strictObject({
  format: v.literal('flotilla-result'),
  version: v.picklist([1, 2, 3, RESULT_VERSION]),
  /** The fingerprint of the assignment. */
  assignment: FINGERPRINT,
  /** The title of the assignment, to name it if the result is handed in for another one. */
  title: SHORT_TEXT,
  student: v.pipe(SHORT_TEXT, v.regex(/\S/)),
  name: SHORT_TEXT,
  /** First answers by question key, such as `2.1` for the first question of the second item. */
  answers: v.record(KEY, v.pipe(v.string(), v.maxLength(200))),
  /** Solutions of challenges by question key: a scenario in the compact form of links, and the frame at which it reaches the goal. */
  solutions: v.record(KEY, v.strictObject({ frame: wholeNumber(0, Number.MAX_SAFE_INTEGER), scenario: v.unknown() })),
  /** The score that the student saw. Grading only compares it with the replayed score. */
  score: v.optional(v.number()),
  /** Since version 2: the assignment's seed and questions, so that any other version can grade the result. */
  seed: v.optional(SEED),
  questions: v.optional(QUESTIONS),
  /** Since version 4: the keys of the questions that showed an added premise when the student answered them. */
  premises: v.optional(v.array(KEY)),
});

export type Assignment = v.InferOutput<typeof ASSIGNMENT>;
export type Item = Assignment['items'][number];
export type LogsItem = Extract<Item, { type: 'logs' }>;
export type ChangeItem = Extract<Item, { type: 'change' }>;
export type QuestionIdentity = v.InferOutput<typeof QUESTION_IDENTITY>;
export type Questions = v.InferOutput<typeof QUESTIONS>;
export type Result = v.InferOutput<typeof RESULT>;

const hasRuns = (questions: Questions): boolean => Object.values(questions).some(({ run }) => run !== undefined);

/** Returns a result that describes its questions, in the lowest version that has their fields. */
export function withQuestions(result: Result, seed: number | undefined, questions: Questions): Result {
  return withPremises({ ...result, version: hasRuns(questions) ? 3 : 2, seed, questions }, result.premises ?? []);
}

/** Returns a result which says that these questions were answered with their premise. */
export function withPremises(result: Result, keys: readonly string[]): Result {
  return keys.length === 0 ? result : { ...result, version: RESULT_VERSION, premises: [...new Set(keys)] };
}

/** Gives an assignment the lowest version that has its fields. It cannot always be the newest, because a version below 3 has a meaning. */
export function withVersion(assignment: Assignment): Assignment {
  const { instructions, due, items, earlier } = assignment;
  const ofItems = items.flatMap((item) => [
    item.points,
    item.type === 'lesson' ? item.draft : item.type === 'logs' ? item.generator : undefined,
  ]);
  const isCorrected = earlier !== undefined || items.some((item) => item.type === 'logs' && item.variants !== undefined);
  const lowest = isCorrected ? 3 : [instructions, due, ...ofItems].every((field) => field === undefined) ? 1 : 2;
  const sets = items.flatMap((item) => (item.type === 'decisions' ? item.role : []));
  const hasTopic = sets.some((set) => DECISION_ROLES.every((role) => role !== set));
  const withSets = hasTopic ? 5 : sets.length > 0 ? 4 : lowest;
  const version = Object.values(earlier ?? {}).some(hasRuns) ? ASSIGNMENT_VERSION : withSets;
  return version === assignment.version ? assignment : { ...assignment, version };
}
