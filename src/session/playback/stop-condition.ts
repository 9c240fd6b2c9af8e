/** Conditions at which running forward or backward stops. */

import { type Frame, isLivenessProperty, type VirtualTime } from '#sim';
import type { Notice } from '../state/store.ts';

/** Returns true if the condition is met at `frame`. `previous` is the frame before it. */
export type FrameTest = (previous: Frame, frame: Frame) => boolean;

export interface StopCondition {
  /** Shown in the notice if the condition is never met. */
  readonly name: string;
  readonly happens: FrameTest;
  /** The virtual time after which a forward search gives up. The default is one minute. */
  readonly within?: VirtualTime;
  /** The notice if a forward search gives up. The default names the condition and one minute. */
  readonly notice?: Notice;
}

/** Returns the code of the notice for a frame in which a property is violated. */
export function violationNotice({ number, violations }: Frame): string {
  const isOfSafety = violations.some(({ frame, property }) => frame === number && !isLivenessProperty(property));
  return isOfSafety ? 'violation' : 'liveness-violation';
}
