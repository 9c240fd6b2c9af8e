/** The screens of a slide with proofs, and the order in which the presenter's keys visit them. */
import type { Language } from '#view/text';
import type { PlacedPicture, ProofId } from '../../content/pictures/pictures.ts';
import { proofQuestions, proofText, type WordedQuestion } from '../../content/proofs/words.ts';
import type { Move } from './presented.ts';

export interface ProofStop {
  readonly proof: PlacedPicture;
  /** The selected line. At a question it is the answer, and undefined until that is revealed. */
  readonly line?: number;
  readonly question?: WordedQuestion;
}

/** A slide with optional proofs begins with the screen `claims`, which states what they prove and offers them. */
export type Stop = ProofStop | 'claims';

function stopsOfProof(proof: PlacedPicture, language: Language): readonly ProofStop[] {
  const id = proof.name as ProofId;
  const lines = proofText(id, language).lines.map((_line, at) => ({ line: at + 1 }));
  const questions = proofQuestions(id, language).flatMap((question) => [{ question }, { question, line: question.failingLine }]);
  return [...lines, ...questions].map((stop) => ({ proof, ...stop }));
}

export function stopsOf(proofs: readonly PlacedPicture[], language: Language): readonly Stop[] {
  const stops = proofs.flatMap((proof) => stopsOfProof(proof, language));
  return proofs.some(({ isOptional }) => isOptional) ? ['claims', ...stops] : stops;
}

export function proofAt(stop: Stop | undefined): PlacedPicture | undefined {
  return stop === 'claims' ? undefined : stop?.proof;
}

/** Returns the position to which a move leads, or -1 if it leaves the slide. Both ends of an optional proof lead back to the claims. */
export function positionAfter(stops: readonly Stop[], from: number, move: Move): number {
  const proof = proofAt(stops[from]);
  if (proof?.isOptional) return move !== 'next-proof' && proofAt(stops[from + move]) === proof ? from + move : 0;
  const isPlanned = (stop: Stop): boolean => !proofAt(stop)?.isOptional;
  if (move === -1) return stops.findLastIndex((stop, at) => at < from && isPlanned(stop));
  return stops.findIndex((stop, at) => at > from && isPlanned(stop) && (move === 1 || proofAt(stop) !== proof));
}
