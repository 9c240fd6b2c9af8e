/** The explanations and runs of the built-in course, for lectures and homework. */

export { listedEditionOf } from '../course/lesson/chapters.ts';
export { type UnitSection, unitRunSource, unitSections } from '../course/lesson/unit/files.ts';
