/** The sentences and questions of the proof's stops, in the page's language. */
import type { Question } from '#scenario';
import type { Catalogue, Language } from '#view/text';
import type { ProofFigure, ProofStop } from './figures.ts';
import { PROOF_EN } from './text/en.ts';
import { PROOF_ZH } from './text/zh.ts';

export type FigureQuestion = Pick<Question, 'text' | 'choices'>;

export function proofWords(language: Language): typeof PROOF_EN {
  return language === 'zh' ? PROOF_ZH : PROOF_EN;
}

export function proofTitle({ course, language }: Catalogue, { step }: ProofFigure): string {
  return course.figure.proofStep(step, proofWords(language).titles[step - 1] ?? '');
}

/** Empty at a question. */
export function sentenceAt(stop: ProofStop, language: Language): string {
  return 'sentence' in stop ? proofWords(language).sentences[stop.sentence].replaceAll(' = ', '\u00a0=\u00a0') : '';
}

export function questionAt(stop: ProofStop | undefined, language: Language): FigureQuestion | undefined {
  if (stop === undefined || !('question' in stop)) return undefined;
  const { text, choices } = proofWords(language).questions[stop.question];
  return { text, choices: choices.map(([label = '', reply = ''], at) => ({ text: label, reply, node: 0, isRight: at === stop.answer })) };
}
