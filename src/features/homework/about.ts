/** Assignments, grading and printed variants. The feature has no panel: its screen stands in place of the laboratory. */
export const HOMEWORK = { id: 'homework' } as const;
