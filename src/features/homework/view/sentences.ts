/** The sentences of homework that the page, the printed sheets and the command line share. */
import { INPUT_WORDS } from '#input';
import type { Language } from '#view/text';
import type { DocumentProblem, LogQuestion, Rejection, Section, Task } from '../core/index.ts';
import { FATES, HOMEWORK_LIMITS, POSSIBILITIES } from '../core/index.ts';
import { HOMEWORK_WORDS, type HomeworkWords } from '../text/index.ts';

export function problemText(words: HomeworkWords, problem: DocumentProblem): string {
  return problem.code === 'bad-field' ? words.badField(problem.field) : words.problems[problem.code];
}

export function rejectionText(language: Language, rejection: Rejection): string {
  const { homework: words } = HOMEWORK_WORDS[language];
  switch (rejection.kind) {
    case 'damaged':
      return problemText(words, rejection.problem);
    case 'unreadable':
      return INPUT_WORDS[language].problem(rejection.problem);
    case 'duplicate': {
      const { student, first, score, isSame } = rejection;
      return isSame ? words.grade.copyOf(student, first) : words.grade.duplicate(student, first, score);
    }
    case 'foreign':
      return words.grade.foreign(rejection.student, rejection.title || words.untitled);
    case 'other-assignment':
      return words.grade.otherAssignment(rejection.title || words.untitled);
    case 'too-many':
      return words.grade.tooMany(HOMEWORK_LIMITS.results);
  }
}

export function sectionTitle(words: HomeworkWords, { item, title }: Section): string {
  return item.type === 'logs' ? words.generated(words.kinds[item.question], item.nodes) : title;
}

export function taskTitle(words: HomeworkWords, task: Task): string {
  if (task.type === 'logs') return words.generated(words.kinds[task.item.question], task.item.nodes);
  return task.type === 'choice' ? task.question.text : task.run.scenario.name;
}

export function promptOf({ question: words }: HomeworkWords, question: LogQuestion): readonly string[] {
  const down = question.logs.flatMap((row, at) => (row.down ? [words.staysDown(at + 1)] : []));
  return [...down, question.kind === 'entry' ? words.entry(question.index, question.node) : words[question.kind]];
}

export interface AnswerOption {
  /** As it is stored in a result. */
  readonly value: string;
  readonly label: string;
}

/** For "Who can win?" several options can be chosen, and the answer is their values with spaces between them. */
export function optionsOf({ question: words }: HomeworkWords, { kind, logs }: LogQuestion): readonly AnswerOption[] {
  if (kind === 'electable') return logs.map((_, at) => ({ value: `${at + 1}`, label: words.node(at + 1) }));
  return (kind === 'entry' ? FATES : POSSIBILITIES).map((value) => ({ value, label: words.answers[value] }));
}

export function answerText(words: HomeworkWords, question: LogQuestion): string {
  const correct = optionsOf(words, question).filter(({ value }) => question.answer.split(' ').includes(value));
  return correct.map(({ label }) => label).join(words.question.separator);
}
