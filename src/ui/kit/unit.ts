/** The explanations and runs of the built-in course, for lectures and homework. */

export { listedEditionOf } from '../lesson/chapters.ts';
export { type UnitSection, unitRunSource, unitSections } from '../lesson/unit/files.ts';
