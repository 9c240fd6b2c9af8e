/** The text and the questions of a proof, in the page's language. */
import type { Language } from '#view/text';
import type { ProofId } from '../pictures/pictures.ts';
import { PROOF_FIGURES, type ProofQuestion, type ProofText } from './figures.ts';
import { PROOF_EN } from './text/en.ts';
import { PROOF_ZH } from './text/zh.ts';

export type WordedQuestion = ProofQuestion & ProofText['questions'][number];

export function proofText(id: ProofId, language: Language): ProofText {
  return (language === 'zh' ? PROOF_ZH : PROOF_EN)[id];
}

export function proofQuestions(id: ProofId, language: Language): readonly WordedQuestion[] {
  return proofText(id, language).questions.map((words, at) => ({ ...words, ...(PROOF_FIGURES[id].questions[at] as ProofQuestion) }));
}
