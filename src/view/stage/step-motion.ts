/** How a message moves during a step by hand: the delivered ones arrive first, then the new ones leave their senders. */
import type { Point } from './layout.ts';
import type { Segment } from './space.ts';

interface StepMove {
  readonly line: Segment;
  /** Where the message was drawn before the step, and where it is drawn after it. Undefined if it is not in flight then. */
  readonly before: Point | undefined;
  readonly after: Point | undefined;
  readonly isLost: boolean;
  readonly isForwards: boolean;
  /** Some message leaves the picture in this step, and new ones wait for it. */
  readonly waits: boolean;
}

/** The fraction of a step that an arrival or a departure takes. */
const PHASE = 0.55;
/** The fraction of that in which a message fades. */
const FADE = 0.25;

/** Returns the position and opacity of a message when `progress` (0..1) of the step is done. */
export function stepPose(move: StepMove, progress: number): Point & { readonly opacity: number } {
  const { line, before, after, isLost, isForwards, waits } = move;
  const [start, end] = isForwards ? [line.from, line.to] : [line.to, line.from];
  // A lost message never touches its receiver.
  const from = before ?? (isLost && !isForwards ? after : undefined) ?? start;
  const to = after ?? (isLost && isForwards ? from : end);
  const phase = after === undefined ? progress / PHASE : before === undefined && waits ? 1 - (1 - progress) / PHASE : progress;
  const part = Math.max(0, Math.min(1, phase));
  const eased = part * part * (3 - 2 * part);
  const opacity = Math.min(1, before ? 1 : part / FADE, after ? 1 : (1 - part) / FADE);
  return { x: from.x + (to.x - from.x) * eased, y: from.y + (to.y - from.y) * eased, opacity };
}
