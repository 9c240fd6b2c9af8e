/** The narrator tells outcomes, scenes and comparisons: frames → find → claims → choose → words. The page loads it on demand. */
export { type SceneRow, sceneRows } from './scene-rows.ts';
export { consequenceText, optionsAtWork, type RowStory, rowStory } from './slides.ts';
export { describeOutcome, type SceneText } from './words/outcome-text.ts';
