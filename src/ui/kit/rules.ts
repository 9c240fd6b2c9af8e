/** Opening the story of a rule from a slide. */
export { openRule } from '../compare/open-rule.ts';
export { linkedRules, storiesOnSlide, unknownRuleLinks } from '../course/slides/linked-rules.ts';
