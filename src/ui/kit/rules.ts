/** Opening the story of a rule from a slide. */
export { openRule } from '../compare/open-rule.ts';
export { sceneHeadline } from '../compare/use-story-headline.ts';
export { rulesOfPart, rulesOfSlide } from '../course/content/stated-rules.ts';
export { rulesOnOwnLines, unknownRuleLinks } from '../course/slides/linked-rules.ts';
export { PartRules, RuleMenu } from '../course/slides/rule-menu.tsx';
export {
  finishedStory,
  hasFinishedPart,
  leaveStory,
  nextStory,
  passStories,
  remainingStories,
  withheldPictures,
} from '../course/slides/story-progress.ts';
