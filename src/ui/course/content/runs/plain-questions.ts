/** Where a run asks for a node's whole decision on the decision board, its chapter and its lecture ask one plain question at the same step. */
import type { CourseRun, DecisionKind, Question } from '#scenario';
import type { Language } from '#view/text';
import { unitRunSource } from '../lectures/files.ts';
import { QUESTIONS_EN } from './text/en.ts';
import { QUESTIONS_ZH } from './text/zh.ts';

export type FigureQuestion = Pick<Question, 'text' | 'choices'>;

interface Wording {
  readonly text: string;
  /** A wrong choice has a reply that says why it is wrong. The right choice has none. */
  readonly choices: readonly { readonly text: string; readonly reply?: string }[];
}

/** `kind` is the decision that the right choice describes. A test compares it with the run. */
type PlainQuestion = { readonly kind: DecisionKind } & Readonly<Record<Language, Wording>>;

/** By the id of the run. No run has more than one decision. */
export const PLAIN_QUESTIONS: Readonly<Record<string, PlainQuestion>> = {
  'unit-election': { kind: 'grant', en: QUESTIONS_EN['unit-election'], zh: QUESTIONS_ZH['unit-election'] },
  'unit-split-vote': { kind: 'deny-voted', en: QUESTIONS_EN['unit-split-vote'], zh: QUESTIONS_ZH['unit-split-vote'] },
  'unit-write': { kind: 'commit', en: QUESTIONS_EN['unit-write'], zh: QUESTIONS_ZH['unit-write'] },
  'unit-partition': { kind: 'conflict', en: QUESTIONS_EN['unit-partition'], zh: QUESTIONS_ZH['unit-partition'] },
  'unit-repair': { kind: 'reject-other-term', en: QUESTIONS_EN['unit-repair'], zh: QUESTIONS_ZH['unit-repair'] },
  'unit-restriction': { kind: 'deny-longer', en: QUESTIONS_EN['unit-restriction'], zh: QUESTIONS_ZH['unit-restriction'] },
  'unit-figure-8e': { kind: 'wait-for-own-term', en: QUESTIONS_EN['unit-figure-8e'], zh: QUESTIONS_ZH['unit-figure-8e'] },
  'unit-restart': { kind: 'restart', en: QUESTIONS_EN['unit-restart'], zh: QUESTIONS_ZH['unit-restart'] },
};

export function plainQuestion(run: string, language: Language): FigureQuestion | undefined {
  const wording = PLAIN_QUESTIONS[run]?.[language];
  if (wording === undefined) return undefined;
  const choices = wording.choices.map(({ text, reply = '' }) => ({ text, reply, node: 0, isRight: reply === '' }));
  return { text: wording.text, choices };
}

/** Changes only a lecture's exact copy of a run. An edited copy keeps its decision, because the plain question may no longer be true of it. */
export function withPlainQuestions<Run extends CourseRun>(run: Run, language: Language): Run {
  const { name } = run.file;
  const plain = plainQuestion(name, language);
  if (plain === undefined || run.of.source !== unitRunSource(name)) return run;
  const steps = run.steps.map((step) => {
    if (step.question?.decision === undefined) return step;
    const { decision: _decision, ...question } = step.question;
    return { ...step, question: { ...question, ...plain } };
  });
  return { ...run, steps };
}
