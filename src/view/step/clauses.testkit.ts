import type { ClusterSetup, Frame } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';
import { clausesOf } from './clauses.ts';
import { sentences } from './context.ts';
import { violationText } from './violation-text.ts';

/** Returns the clauses about an event, with all of its consequences joined in `so`. */
export function narrate(frame: Frame, previous: Frame | undefined, text: Catalogue, setup?: ClusterSetup) {
  const { what, because, result, effect, so, details, outcomes } = clausesOf(frame, previous, text, undefined, setup);
  return { what, because, so: sentences({ text }, result, effect, so, details, outcomes, violationText(text, frame, previous, 'all')) };
}
