/** A generated class, with which a lecturer can try grading. Its files are the same on every visit. */
import { Random } from '#raft';
import { RULE_CHANGE_OUTCOMES, RULE_CHANGES, writeAction } from '#scenario';
import { readJson, writeDocument } from './documents.ts';
import type { Received } from './entry.ts';
import type { Assignment, Item, Result } from './format.ts';
import { decisionOf, emptyResult, type Task, type Worksheet } from './worksheet.ts';

const CHANGED_RULES: readonly string[] = ['longer-log-wins', 'unanimous-election', 'retry-from-start'];
const STUDENTS = 12;
/** This student hands in two results that contradict each other, so that the lecturer has something to decide. */
const HANDS_IN_TWICE = 4;
/** This student mistypes their id, so that the lecturer has a row to confirm. */
const MISTYPES_ID = 9;
/** The percentage of wrong answers to each item of the assignment. */
const ERROR_RATES = [20, 55, 25, 35];

export function exampleAssignment(title: string): Assignment {
  const changes = RULE_CHANGES.filter(({ id }) => CHANGED_RULES.includes(id)).map(
    ({ id, en, zh, outcome }): Item => ({ type: 'change', text: en[1], zh: zh[1], outcome, link: `#?screen=code&exercise=${id}` }),
  );
  const items: Item[] = [{ type: 'decisions', role: 'restriction' }, ...changes];
  return { format: 'flotilla-assignment', version: 5, title, seed: 12, items };
}

function answerTo(sheet: Worksheet, task: Task, student: string, isRight: boolean): string {
  if (task.type === 'change') return RULE_CHANGE_OUTCOMES.find((each) => (each === task.item.outcome) === isRight) ?? '';
  if (task.type !== 'decision') return '';
  const { key } = decisionOf(sheet, task, student).decision;
  return writeAction(isRight ? key : { ...key, accepts: !key.accepts });
}

/** Returns the results and the class list. `sheet` is that of the example's assignment, and `nameOf` labels the students from 1. */
export function exampleFiles(sheet: Worksheet, nameOf: (number: number) => string): readonly Received[] {
  const random = new Random(sheet.assignment.seed, 1);
  const idOf = (number: number): string => `s${100 + number}`;
  const resultOf = (number: number): Result => {
    const result = emptyResult(sheet, number === MISTYPES_ID ? `s${number}01` : idOf(number), nameOf(number));
    const answers = sheet.sections.flatMap(({ tasks }, item) =>
      tasks.map((task) => [task.key, answerTo(sheet, task, result.student, random.below(100) >= (ERROR_RATES[item] ?? 0))]),
    );
    return { ...result, answers: Object.fromEntries(answers) };
  };
  const fileOf = (result: Result, suffix: string): Received => ({
    ...readJson(writeDocument(result)),
    source: `${result.student}${suffix}.json`,
  });
  const results = Array.from({ length: STUDENTS }, (_, at) => resultOf(at + 1));
  const list = ['Id,Name', ...results.map(({ name }, at) => `${idOf(at + 1)},${name}`)].join('\n');
  return [
    ...results.map((result) => fileOf(result, '')),
    fileOf(resultOf(HANDS_IN_TWICE), '-again'),
    { ok: false, problem: { code: 'not-homework' }, source: 'example-class.csv', table: new TextEncoder().encode(list) },
  ];
}
