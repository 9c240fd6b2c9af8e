/** The one headline of a comparison, and the line under it. */

import type { Route } from '#page/route.ts';
import type { CatalogueRule } from '#scenario';
import type { Pair, Side } from '#sim';
import type { ComparedOutcome } from '#view/compare';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';
import type { OpenComparison } from '../state/comparison/comparison.ts';
import type { StoryPosition } from './use-position.ts';

export interface Headline {
  readonly text: string;
  readonly detail: string;
  /** The title of a rule, which stands before the detail. */
  readonly label?: string;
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
export function contrastHeadline(
  { contrast, remark }: ComparedOutcome,
  titles: Pair<string>,
  { compare: words }: Catalogue,
): Headline | undefined {
  if (remark?.reason !== undefined) return { text: remark.text, detail: remark.reason };
  if (contrast === undefined) return undefined;
  const { side, sentences } = contrast;
  const stated = (own: Side): string => words.inRun(titles[own], sentences[own].text);
  return { text: stated(side), detail: stated(side === 0 ? 1 : 0) };
}

/** One run cannot show that a change is safe, so equal outcomes say only that. */
export function outcomeHeadline(open: OpenComparison, outcome: ComparedOutcome, titles: Pair<string>, text: Catalogue): Headline {
  const { compare: words, screen } = text;
  const { comparison } = open;
  const headline = contrastHeadline(outcome, titles, text);
  const { remark, differs } = outcome;
  if (headline === undefined) {
    const detail = differs ? words.seeSummaries : words.sameOutcome;
    return remark?.type === 'details' ? { text: remark.text, detail } : { text: words.noDifference, detail: '' };
  }
  const [first, second] = [comparison.sessions[0].setup(), comparison.sessions[1].setup()];
  const sharesRule =
    first.brokenRules.some((id) => second.brokenRules.includes(id)) || (first.change !== undefined && first.change === second.change);
  // A violation on one side must not be blamed on the compared option alone.
  const isShared = sharesRule && outcome.contrast !== undefined && outcome.hasViolation.includes(true);
  return isShared ? { ...headline, detail: screen.sentences([headline.detail, words.sameRule]) } : headline;
}
