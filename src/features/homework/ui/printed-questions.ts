/** Questions as they are printed, each with its entry in the answer key. */
import {
  ACTION_PARTS,
  actionText,
  attemptOf,
  type Choice,
  type Decision,
  decisionWords,
  RULE_CHANGE_OUTCOMES,
  RULE_CHANGES,
  ruleOf,
  saidIn,
  writeCommand,
} from '#scenario';
import type { GivenLogs } from '#sim';
import { withoutAnswers } from '#ui/kit/lesson.ts';
import type { Language } from '#view/text';
import { decisionOf, type LogQuestion, type Task, variantOf, type Worksheet } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { answerText, explanationOf, optionsOf, promptOf } from '../view/index.ts';

export interface PrintedQuestion {
  readonly logs?: GivenLogs | undefined;
  /** The entry that the question is about. */
  readonly asked?: { readonly node: number; readonly index: number };
  /** Replaces `logs`. */
  readonly decision?: Decision | undefined;
  /** The title of the scene that sets the question up. */
  readonly title?: string | undefined;
  /** The names of the values that the student writes down. */
  readonly blanks?: readonly string[];
  readonly prompt: readonly string[];
  readonly options: readonly string[];
  readonly answer: string;
  readonly reasons: readonly string[];
}

export function printedVariant(language: Language, question: LogQuestion): PrintedQuestion {
  const { homework: words } = HOMEWORK_WORDS[language];
  return {
    logs: question.logs,
    ...(question.kind === 'entry' && { asked: question }),
    prompt: promptOf(words, question),
    options: optionsOf(words, question).map(({ label }) => label),
    answer: answerText(words, question),
    reasons: explanationOf(language, question),
  };
}

function printedChoice(language: Language, task: Task & { type: 'choice' }): PrintedQuestion {
  const { homework: words } = HOMEWORK_WORDS[language];
  const { question, steps, position, explanation, logs, isAboutGivenLogs } = task;
  const labelOf = ({ text, node }: Choice): string => text || words.question.node(node);
  const answer = question.choices.filter(({ isRight }) => isRight).map(labelOf);
  const key = { answer: answer.join(words.question.separator), reasons: [explanation] };
  const { scenes } = withoutAnswers(steps);
  const scene = scenes[position];
  if (scene === undefined) return { ...key, prompt: [words.print.onScreen], options: [] };
  // A question can have an empty scene of its own, after the scene that sets it up.
  const setUp =
    scene.isBare || scene.mayTellAnswer
      ? undefined
      : scenes.slice(0, position + 1).findLast((each) => each?.frame === scene.frame && (each.name || each.note));
  const prompt = [setUp?.note ?? '', question.text, isAboutGivenLogs || question.decision ? '' : words.print.seeLesson].filter(Boolean);
  return { ...key, title: setUp?.name, logs, decision: question.decision, prompt, options: question.choices.map(labelOf) };
}

/** True if a printed sheet leaves the task's question out. */
export const isOmitted = (task: Task): boolean => task.type === 'choice' && withoutAnswers(task.steps).scenes[task.position] === undefined;

/** `student` seeds the generated questions. */
export function printedTask(language: Language, sheet: Worksheet, task: Task, student: string): PrintedQuestion {
  const { homework: words } = HOMEWORK_WORDS[language];
  switch (task.type) {
    case 'logs':
      return printedVariant(language, variantOf(sheet, task, student));
    case 'decision': {
      const { decision } = decisionOf(sheet, task, student);
      const own = decisionWords(language);
      const blanks = ACTION_PARTS[decision.input.type].map((part) => own.parts[part]);
      return {
        decision,
        blanks,
        prompt: [own.question],
        options: [],
        answer: actionText(own, decision, decision.key),
        reasons: [ruleOf(own, decision)],
      };
    }
    case 'choice':
      return printedChoice(language, task);
    case 'change': {
      const { outcomes, question } = words.change;
      const [, , reason = ''] = RULE_CHANGES.find(({ en }) => en[1] === task.item.text)?.[language] ?? [];
      const options = RULE_CHANGE_OUTCOMES.map((outcome) => outcomes[outcome]);
      return { prompt: [task.text, question], options, answer: outcomes[task.item.outcome], reasons: [reason] };
    }
    case 'challenge': {
      const { file, scenario } = task.run;
      const commands = (attemptOf(task.run, scenario) ?? []).map(({ command }) => writeCommand(command));
      const prompt = [saidIn(file.course.goal ?? '', file, language), words.print.listCommands].filter(Boolean);
      return { logs: scenario.cluster.given, prompt, options: [], answer: commands.join('; '), reasons: [words.print.oneSolution] };
    }
  }
}
