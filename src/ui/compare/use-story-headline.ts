import { currentRoute, useRoute } from '#page/route.ts';
import type { CatalogueRule, RuleScene } from '#scenario';
import type { Catalogue } from '#view/text';
import { useText } from '../session-context.tsx';
import type { OpenComparison } from '../state/comparison/comparison.ts';
import { type Headline, isRuleStated, ruleHeadline } from './headline.ts';
import type { StoryPosition } from './use-position.ts';

/** Returns undefined unless the runs are the pair of a rule. */
export function useStoryHeadline({ rule }: OpenComparison, story: StoryPosition | undefined): Headline | undefined {
  const [text, route] = [useText(), useRoute()];
  return rule && ruleHeadline(rule, story, isRuleStated(route), text);
}

/** Returns the headline that a scene of the open story has. */
export function sceneHeadline(rule: CatalogueRule, told: RuleScene, text: Catalogue): Headline {
  return ruleHeadline(rule, { told }, isRuleStated(currentRoute()), text);
}
