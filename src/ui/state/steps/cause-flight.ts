import type { Flight } from '#sim';
import { useMarks } from './step.ts';

/** Returns the delivered message that the ring draws in amber, so that the other views mark the same one. */
export function useCauseFlight(): Flight | undefined {
  return useMarks().find((mark) => mark.shape === 'cause')?.flight;
}
