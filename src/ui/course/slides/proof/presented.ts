/** Lets the presenter's keys step through the proof on the slide that is shown, before they leave the slide. */

/** One stop forwards or backwards, or to the beginning of the next proof. */
export type Move = 1 | -1 | 'next-proof';
type Stepper = (move: Move) => boolean;

let stepper: Stepper | undefined;

/** Returns a function that removes the stepper. */
export function setProofStepper(step: Stepper): () => void {
  stepper = step;
  return () => {
    if (stepper === step) stepper = undefined;
  };
}

/** Returns false if no proof is presented, or if it has no further stop in that direction. */
export function stepPresentedProof(move: Move): boolean {
  return stepper?.(move) ?? false;
}
