/** Where a run asks for a node's whole decision on the decision board, its chapter and its lecture ask one plain question at the same step. */
import type { CourseRun, DecisionKind, Question } from '#scenario';
import type { Language } from '#view/text';
import { QUESTIONS_EN } from './text/en.ts';
import { QUESTIONS_ZH } from './text/zh.ts';

export type FigureQuestion = Pick<Question, 'text' | 'choices'>;

/** The first release whose lectures asked these questions. In edition 1.0, they asked for the whole decision. */
export type QuestionEdition = '1.0' | '1.6' | '1.7';

/** Stored lectures ask these words, so a new wording needs a new edition. */
interface Wording {
  /** The question in the run's file. */
  readonly replaces: string;
  readonly text: string;
  readonly earlierTexts?: Readonly<Partial<Record<QuestionEdition, string>>>;
  /** A wrong choice has a reply that says why it is wrong. The right choice has none. */
  readonly choices: readonly { readonly text: string; readonly reply?: string }[];
}

const WORDINGS: Readonly<Record<Language, Readonly<Record<string, Wording>>>> = { en: QUESTIONS_EN, zh: QUESTIONS_ZH };

interface PlainQuestion {
  /** The decision that the right choice describes. */
  readonly kind: DecisionKind;
  /** The step at which the question is asked. */
  readonly frame: number;
  /** The hash of the frame in which the node decides. It identifies the whole run up to there. */
  readonly hash: number;
}

/** By the id of the run. No run has more than one decision. */
export const PLAIN_QUESTIONS: Readonly<Record<string, PlainQuestion>> = {
  'unit-election': { kind: 'grant', frame: 6, hash: 5539400972241764 },
  'unit-split-vote': { kind: 'deny-voted', frame: 16, hash: 3078440215651936 },
  'unit-write': { kind: 'commit', frame: 10, hash: 4981566328129350 },
  'unit-partition': { kind: 'conflict', frame: 39, hash: 3677941961780637 },
  'unit-repair': { kind: 'reject-other-term', frame: 7, hash: 7065390294348779 },
  'unit-restriction': { kind: 'deny-longer', frame: 6, hash: 3484693087771219 },
  'unit-figure-8e': { kind: 'wait-for-own-term', frame: 11, hash: 5886783116590587 },
  'unit-restart': { kind: 'restart', frame: 8, hash: 4278205830233192 },
};

export function plainQuestion(run: string, language: Language): FigureQuestion | undefined {
  const wording = WORDINGS[language][run];
  if (wording === undefined) return undefined;
  const choices = wording.choices.map(({ text, reply = '' }) => ({ text, reply, node: 0, isRight: reply === '' }));
  return { text: wording.text, choices };
}

/**
 * Replaces the decision in a lecture's copy of a built-in run. The author may have edited the copy. If that changed the question
 * itself or the run up to the decision, the plain question may no longer be true, and the decision stays.
 */
export function withPlainQuestions<Run extends CourseRun>(run: Run, language: Language, edition: QuestionEdition): Run {
  const { name } = run.file;
  if (edition === '1.0' || !Object.hasOwn(PLAIN_QUESTIONS, name)) return run;
  const { frame, hash } = PLAIN_QUESTIONS[name] as PlainQuestion;
  const { replaces, text, earlierTexts } = WORDINGS[language][name] as Wording;
  const plain = { ...plainQuestion(name, language), text: earlierTexts?.[edition] ?? text };
  const steps = run.steps.map((step) => {
    if (step.question?.decision === undefined) return step;
    const { decision, ...question } = step.question;
    const isUnchanged = question.text === replaces && question.frame === frame && run.frames[decision.frame]?.hash === hash;
    return isUnchanged ? { ...step, question: { ...question, ...plain } } : step;
  });
  return { ...run, steps };
}

/** Returns the words that a lecture asks in place of a question in a built-in run's file, if it replaces that question. */
export function plainTextFor(written: string, language: Language, edition: QuestionEdition): string | undefined {
  const [run = ''] = Object.entries(QUESTIONS_EN).find(([, { replaces }]) => replaces === written) ?? [];
  const wording = edition === '1.0' ? undefined : WORDINGS[language][run];
  return wording?.earlierTexts?.[edition] ?? wording?.text;
}
