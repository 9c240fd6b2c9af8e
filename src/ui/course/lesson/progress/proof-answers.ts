/** Stores the answers to a proof's questions. A proof is finished once each of its questions has been answered correctly. */
import type { CourseId } from '#scenario';
import { storedProgress } from '../../../state/stored-progress.ts';
import type { ProofId } from '../../content/pictures/pictures.ts';
import { PROOF_FIGURES, type ProofQuestion } from '../../content/proofs/figures.ts';
import { keepFirstTry, type Progress, reach } from './progress.ts';

const solvedKey = (id: ProofId, { rule }: ProofQuestion): string => `solved/${id}/${rule}`;

export function isSolved(progress: Progress, id: ProofId, question: ProofQuestion): boolean {
  return solvedKey(id, question) in progress;
}

export function answerProofQuestion(id: ProofId, question: ProofQuestion, line: number): void {
  const proof: CourseId = { kind: 'lessons', id };
  const isRight = line === question.failingLine;
  keepFirstTry(proof, question.rule, isRight, undefined);
  if (isRight) storedProgress.update((progress) => ({ ...progress, [solvedKey(id, question)]: 1 }));
  const areAllSolved = PROOF_FIGURES[id].questions.every((each) => isSolved(storedProgress.get(), id, each));
  reach(proof, 0, areAllSolved);
}
