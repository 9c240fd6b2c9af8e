/** Opening the story of a rule from a slide. */
export { openRule } from '../compare/open-rule.ts';
export { takePictures } from '../course/lesson/unit/pictures.ts';
