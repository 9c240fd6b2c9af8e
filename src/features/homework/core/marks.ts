/** Marks one result by replaying it against the assignment. The student's page and the lecturer's grading both use it. */
import {
  type ActionPart,
  attemptOf,
  type Choice,
  type CourseRun,
  encodeLink,
  fromCompact,
  type GeneratedDecision,
  judgeSolution,
  presetScenario,
  readAction,
  type Scenario,
  wrongParts,
} from '#scenario';
import { DEFAULT_SETUP, LIMITS } from '#sim';
import { HOMEWORK_LIMITS, type Result } from './format.ts';
import type { LogQuestion } from './log-question.ts';
import { decisionOf, hasAddedPremise, type Task, variantOf, type Worksheet } from './worksheet.ts';

export interface Mark {
  readonly verdict: 'right' | 'wrong' | 'unanswered';
  /** The chosen text or node, the answer to a log question, or the verdict on a solution. Empty if there is none. */
  readonly answer: string;
  /** The number of commands of a solution that reaches the goal. */
  readonly commands?: number;
  /** The wrong parts of a decision. */
  readonly mistakes?: readonly ActionPart[];
  /** The student may have answered without the premise that the question has now. */
  readonly lacksPremise?: true;
  /** The fragment of a link that shows the solution, or the student's variant. */
  readonly fragment?: string;
}

/** The answer of a solution that is too expensive to replay. */
export const OVER_BUDGET = 'over-budget';

const UNANSWERED: Mark = { verdict: 'unanswered', answer: '' };

const verdictOf = (isRight: boolean): Mark['verdict'] => (isRight ? 'right' : 'wrong');

export function choiceLabel({ text, node }: Choice): string {
  return text === '' ? `n${node}` : text;
}

/** A scenario that starts the paper's algorithm from the logs of a question. */
export function scenarioOf({ logs }: LogQuestion, name: string): Scenario {
  return { version: 1, name, seed: 1, cluster: { ...DEFAULT_SETUP, voters: logs.length, algorithm: 'paper', given: logs }, acts: [] };
}

async function markOf(sheet: Worksheet, task: Task, result: Result): Promise<Mark> {
  const { student, answers, solutions, questions = sheet.questions, premises = [] } = result;
  if (task.type === 'challenge') return markSolution(task, solutions[task.key]);
  const answer = answers[task.key];
  if (answer === undefined || answer === '') return UNANSWERED;
  if (task.type === 'choice') {
    const choice = task.question.choices.find((_, index) => `${index + 1}` === answer);
    const mark = { verdict: verdictOf(choice?.isRight === true), answer: choice === undefined ? answer : choiceLabel(choice) };
    return hasAddedPremise(task) && !premises.includes(task.key) ? { ...mark, lacksPremise: true } : mark;
  }
  if (task.type === 'change') return { verdict: verdictOf(answer === task.item.outcome), answer };
  if (task.type === 'decision') return markDecision(decisionOf({ questions }, task, student), answer, task.key);
  const question = variantOf({ questions }, task, student);
  // The first frames start the nodes.
  const running = question.logs.filter(({ down }) => !down).length;
  const fragment = await encodeLink({ scenario: scenarioOf(question, task.key), step: running, view: { name: 'logs' } }, presetScenario);
  return { verdict: verdictOf(answer === question.answer), answer, fragment };
}

async function markDecision({ decision, scenario }: GeneratedDecision, answer: string, name: string): Promise<Mark> {
  const action = readAction(answer);
  const mistakes = action && wrongParts(decision, action);
  const fragment = await encodeLink({ scenario: { ...scenario, name }, step: decision.frame, view: { name: 'logs' } }, presetScenario);
  return { verdict: verdictOf(mistakes?.length === 0), answer, fragment, ...(mistakes && { mistakes }) };
}

/** Decided before the replay, whose cost grows with its commands, and with its events times its nodes. */
function isOverBudget(challenge: CourseRun, solution: Scenario, frame: number): boolean {
  const own = (attemptOf(challenge, solution) ?? []).filter(({ after }) => after < frame);
  const { voters, learners } = challenge.scenario.cluster;
  const added = own.filter(({ command }) => command.type === 'add-machine').length;
  const budget = LIMITS.frames * (voters + learners + HOMEWORK_LIMITS.solutionNodes);
  return own.length > HOMEWORK_LIMITS.solutionCommands || Math.min(frame, LIMITS.frames) * (voters + learners + added) > budget;
}

async function markSolution(
  { source, run, options }: Task & { type: 'challenge' },
  solution: Result['solutions'][string] | undefined,
): Promise<Mark> {
  if (solution === undefined) return UNANSWERED;
  const read = fromCompact(solution.scenario);
  if (!read.ok) return { verdict: 'wrong', answer: 'damaged' };
  if (isOverBudget(run, read.value, solution.frame)) return { verdict: 'wrong', answer: OVER_BUDGET };
  const judged = judgeSolution(run, read.value, solution.frame, options);
  if (judged.type === 'other-setup') return { verdict: 'wrong', answer: judged.type };
  const isSolved = judged.type === 'solved';
  const step = isSolved ? judged.frame : read.value.acts.at(-1)?.after;
  const fragment = await encodeLink({ scenario: read.value, step, lesson: { source, isChallenge: true } }, presetScenario);
  return { verdict: verdictOf(isSolved), answer: judged.type, fragment, ...(isSolved && { commands: judged.commands }) };
}

export async function marksOf(sheet: Worksheet, result: Result): Promise<readonly Mark[]> {
  const marks: Mark[] = [];
  for (const task of sheet.tasks) marks.push(await markOf(sheet, task, result));
  return marks;
}

/** The sum of the tasks' points, rounded to two decimals. */
export function pointsOf(tasks: readonly Task[]): number {
  return Math.round(100 * tasks.reduce((sum, { points }) => sum + points, 0)) / 100;
}

/** `marks` has one mark for each task. The tasks whose keys are `dropped` do not count. */
export function scoreOf(marks: readonly Mark[], tasks: readonly Task[], dropped: readonly string[] = []): number {
  return pointsOf(tasks.filter(({ key }, at) => marks[at]?.verdict === 'right' && !dropped.includes(key)));
}
