import { useRoute } from '#page/route.ts';
import { useText } from '../session-context.tsx';
import type { OpenComparison } from '../state/comparison.ts';
import { type Headline, isRuleStated, ruleHeadline } from './headline.ts';
import type { StoryPosition } from './use-position.ts';

/** Returns undefined unless the runs are the pair of a rule. */
export function useStoryHeadline({ rule }: OpenComparison, story: StoryPosition | undefined): Headline | undefined {
  const [text, route] = [useText(), useRoute()];
  return rule && ruleHeadline(rule, story, isRuleStated(route), text);
}
