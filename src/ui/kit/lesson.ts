/** Lessons: opening and leaving one, playing its steps on the stage, and the progress of the learner. */
export { openLessonRun, playTo, useCourseRun, useLessonPace } from '../lesson/course-run.ts';
export { useLessonOnStage } from '../lesson/lesson-scene.ts';
export { openLessonSource } from '../lesson/open-source.ts';
export { reach, stepReached } from '../lesson/progress.ts';
export { nextTitleOf, titleOf } from '../lesson/titles.ts';
export { forgetLeftLesson, leaveLesson, type OpenLesson, openLesson, useLesson } from '../state/open-lesson.ts';
export { draftHistory, draftPreview, playableDraft, type UndoHistory } from '../state/playable-draft.ts';
