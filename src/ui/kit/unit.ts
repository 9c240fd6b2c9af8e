/** The explanations and runs of the built-in course, for lectures and homework. */

export { COURSE_CHAPTERS, listedEditionOf } from '../course/content/chapters/chapters.ts';
export { type UnitSection, unitRunSource, unitSections } from '../course/content/lectures/files.ts';
export { isProofId, RUN_PICTURES, takePictures } from '../course/content/pictures/pictures.ts';
export { plainTextFor } from '../course/content/runs/plain-questions.ts';
