/** A user's own implementation of Raft: an editor, a checker, and the calls of each step. */
import type { Feature } from '#ui/feature.ts';

export const OWN_RAFT = {
  id: 'own-raft',
  title: { en: 'Your Raft', zh: '你的 Raft' },
  icon: 'M7 6l-4 4 4 4M13 6l4 4-4 4M11 4l-2 12',
  dock: 'right',
  opensFor: 'code',
  inCourse: true,
} as const satisfies Feature;
