/** The explanations and runs of the built-in course, for lectures and homework. */

export { COURSE_CHAPTERS, listedEditionOf } from '../course/content/chapters/chapters.ts';
export { type UnitSection, unitRunSource, unitSections } from '../course/content/lectures/files.ts';
export { Miniature } from '../course/learn/figures/miniature.tsx';
