/** The search for rules, scenarios, misconceptions and sections of the course. */
export { courseSection } from '../course/content/chapters/sections.ts';
export { fullAnswersTo } from '../course/search/answers.ts';
export { useIsIndexed } from '../course/search/use-index.ts';
