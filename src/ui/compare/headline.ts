/** The one headline of a comparison, and the line under it. */

import type { Route } from '#page/route.ts';
import type { CatalogueRule } from '#scenario';
import { mapPair, type Pair } from '#sim';
import type { ComparedOutcome } from '#view/compare';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';
import type { OpenComparison } from '../state/comparison/comparison.ts';
import { sideConditions } from './conditions.ts';
import { CONDITIONS } from './text/index.ts';
import type { StoryPosition } from './use-position.ts';

export interface Headline {
  readonly text: string;
  readonly detail: string;
  /** The title of a rule, which stands before the detail. */
  readonly label?: string;
  /** What the user can do if a command prevents a conclusion. A slide leaves it out. */
  readonly advice?: string | undefined;
}

/** The course's chapters and lectures state a rule before they tell its story. */
export function isRuleStated(route: Route): boolean {
  const { screen, parameters } = route.covered ?? route;
  return screen === 'learn' || (route.covered !== undefined && parameters.unit !== undefined);
}

/**
 * A story first asks what the node should do. Once the rule has been stated, by its decision or beforehand (`isStated`), the question names
 * the change that the second run makes. A rule that was stated beforehand is named from the first scene on.
 * While the story plays to a scene, the words of the previous one stay, so that they never describe what is not drawn yet.
 */
export function ruleHeadline(rule: CatalogueRule, story: Partial<StoryPosition> | undefined, isStated: boolean, text: Catalogue): Headline {
  const { language, compare: words } = text;
  const { title, consequence, situation } = rule[language];
  if (story === undefined) return { text: consequence, detail: situation, label: title };
  const { told, destination, isBeforeDecision } = story;
  if (told === undefined) return { text: isBeforeDecision ? words.situation : title, detail: '' };
  const { headline, detail, whatIf } = told[language];
  switch (told.kind) {
    case 'situation': {
      const watch = destination && COURSE_WORDS[text.language].course.watch;
      return isStated
        ? { text: headline, detail: watch ?? '', label: words.story.rule(title) }
        : { text: headline, detail: watch ?? detail };
    }
    case 'question':
      return isStated ? { text: whatIf, detail } : { text: headline, detail };
    case 'decision':
      return { text: headline, detail: isStated ? '' : whatIf };
    case 'harm':
      return { text: headline, detail, label: title };
  }
}

/** Returns undefined if the runs differ at most in details. */
export function contrastHeadline(open: OpenComparison, outcome: ComparedOutcome, text: Catalogue): Headline | undefined {
  const { contrast, remark } = outcome;
  const conditions = sideConditions(open, text);
  const { stated } = CONDITIONS[text.language];
  const obstacle = remark?.type === 'inconclusive' ? remark : undefined;
  const advice = obstacle?.advice;
  if (obstacle?.lateSide !== undefined)
    return { text: stated(conditions[obstacle.lateSide], text.compare.lateElection.result), detail: obstacle.reason, advice };
  if (contrast === undefined) return obstacle && { text: obstacle.text, detail: obstacle.reason, advice };
  const { side } = contrast;
  const told = statedContrast(contrast, conditions, text);
  const [headline = '', ...rest] = told[side];
  return {
    text: headline,
    detail: text.screen.sentences([...rest, ...told[side === 0 ? 1 : 0], ...caveatsOf(open, outcome, text)]),
    advice,
  };
}

/** Returns the sentences of each run, of which the first begins with the run's condition. */
export function statedContrast(
  { parts }: NonNullable<ComparedOutcome['contrast']>,
  conditions: Pair<string>,
  { language }: Catalogue,
): Pair<readonly string[]> {
  return mapPair(parts, ([first = '', ...rest], side) => [CONDITIONS[language].stated(conditions[side], first), ...rest]);
}

/** Returns the sentences that limit a contrast. */
export function caveatsOf({ comparison }: OpenComparison, { remark, hasViolation }: ComparedOutcome, text: Catalogue): readonly string[] {
  const [first, second] = [comparison.sessions[0].setup(), comparison.sessions[1].setup()];
  const sharesRule =
    first.brokenRules.some((id) => second.brokenRules.includes(id)) || (first.change !== undefined && first.change === second.change);
  // A violation on one side must not be blamed on the compared option alone.
  const ofRule = sharesRule && hasViolation.includes(true) ? [text.compare.sameRule] : [];
  return [...(remark?.type === 'inconclusive' ? [remark.caveat] : []), ...ofRule];
}

/** One run cannot show that a change is safe, so equal outcomes say only that. */
export function outcomeHeadline(open: OpenComparison, outcome: ComparedOutcome, text: Catalogue): Headline {
  return (
    contrastHeadline(open, outcome, text) ?? { text: outcome.remark?.text ?? '', detail: outcome.differs ? text.compare.seeSummaries : '' }
  );
}
