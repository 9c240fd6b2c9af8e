/** The draft that is open in Create, while it can be played. Share offers its link. */
import type { CourseId } from '#scenario';

export const playableDraft: { current: CourseId | null } = { current: null };
