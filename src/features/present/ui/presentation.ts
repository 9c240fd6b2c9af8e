/** The state that lasts for a whole presentation, although a rule that opens over a slide mounts Present again. */
import { onRouteChange } from '#page/route.ts';

interface Presentation {
  /** The time at which it began, in milliseconds. */
  readonly since: number;
  /** The time at which the pointer last moved. */
  movedAt?: number;
  hasHighContrast: boolean;
  /** The position of the part whose closing story the last press has left. */
  leftAfterStory?: number | undefined;
}

let current: Presentation | undefined;

onRouteChange(({ screen }) => {
  if (screen !== 'present') current = undefined;
});

export function currentPresentation(): Presentation {
  current ??= { since: Date.now(), hasHighContrast: false };
  return current;
}
