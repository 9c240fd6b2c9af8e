/** Making a lesson from a run: the run's link, what a link opens, and the lesson's text. */
export { laboratoryLink } from '../app/screens/page-screens.ts';
export { lessonOfLink, type NoLesson } from '../course/lesson/from-run/lesson-of-link.ts';
export { targetOfLink } from '../course/lesson/from-run/link-target.ts';
export { scenesOfFile } from '../playback/narration/scenes/lesson-source.ts';
