/** A question that Create offers, with its answer. */
import type { QuestionText } from '#scenario';
import type { FrameNumber } from '#sim';

export const QUESTION_KINDS = ['decision', 'electable', 'fate', 'possible', 'winner', 'vote', 'committed', 'log'] as const;
export type QuestionKind = (typeof QUESTION_KINDS)[number];

export interface Offer {
  readonly kind: QuestionKind;
  /** Tells apart the offers of one kind, such as "Node 2". */
  readonly subject: string;
  readonly question: QuestionText;
  /** The question as students will read it, with the premise that the lesson derives from the run. */
  readonly asked?: string;
  /** Shown with the offer. The lesson computes its own from the run. */
  readonly explanation: string;
  readonly answerFrame: FrameNumber;
}
