/** The room for text on a node. */
import type { Role } from '#view/frame';
import { textWidth } from '#view/stage';

/** Vertical positions of the number and the term, and the widest term that fits into a round or square shape and into a pointed one. */
export const FACE = {
  full: { number: -9, term: 14, room: 58, pointed: 48 },
  medium: { number: -8.5, term: 9, room: 42, pointed: 34 },
  small: { number: -7.5, term: 9, room: 23, pointed: 23 },
  head: { number: 0, term: 0, room: 0, pointed: 0 },
  tiny: { number: 0, term: 0, room: 0, pointed: 0 },
} as const;

export function fitsOnFace(label: string, detail: keyof typeof FACE, role: Role): boolean {
  const isPointed = role === 'candidate' || role === 'pre-candidate' || role === 'learner';
  return textWidth(label, 12) <= FACE[detail][isPointed ? 'pointed' : 'room'];
}
