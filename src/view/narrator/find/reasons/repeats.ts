/** Keeps a reason from saying again what its headline, or its own first sentence, has said. */
import type { Claim } from '../../claims/claim.ts';
import type { Choices } from './choices.ts';

export function withoutRepeats(headline: readonly Claim[], choices: Choices): Choices {
  return choices.map((choice) => choice.flatMap((claim) => whatIsNew(claim, [...headline, ...choice])));
}

function whatIsNew(claim: Claim, caption: readonly Claim[]): readonly Claim[] {
  switch (claim.type) {
    // Beside a win, the vote adds only its term.
    case 'voted-for':
      return caption.some((other) => (other.type === 'elected' || other.type === 'learned-term') && other.term === claim.term)
        ? []
        : [claim];
    case 'learned-term':
    case 'lost-quorum':
      return [{ ...claim, isTold: caption.some((other) => other.type === 'stepped-down' && other.node === claim.node) }];
    default:
      return [claim];
  }
}
