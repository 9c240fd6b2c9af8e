/** Lets the presenter's keys step through the proof on the slide that is shown, before they leave the slide. */

type Stepper = (direction: number) => boolean;

let stepper: Stepper | undefined;

/** Returns a function that removes the stepper. */
export function setProofStepper(step: Stepper): () => void {
  stepper = step;
  return () => {
    if (stepper === step) stepper = undefined;
  };
}

/** Returns false if no proof is presented, or if it has no further stop in that direction. */
export function stepPresentedProof(direction: number): boolean {
  return stepper?.(direction) ?? false;
}
