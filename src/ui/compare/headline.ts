/** The one headline of a comparison, and the line under it. */
import type { CatalogueRule } from '#scenario';
import type { Pair, Side } from '#sim';
import type { ComparedOutcome } from '#view/compare';
import type { Catalogue } from '#view/text';
import type { OpenComparison } from '../state/comparison.ts';
import type { StoryPosition } from './use-position.ts';

export interface Headline {
  readonly text: string;
  readonly detail: string;
}

/** Between the scenes of a story, the headline does not anticipate the next one. */
export function ruleHeadline(rule: CatalogueRule, story: StoryPosition | undefined, { language, compare: words }: Catalogue): Headline {
  const { title, consequence, situation } = rule[language];
  if (story === undefined) return { text: consequence, detail: situation };
  if (story.scene === undefined) return { text: story.isBeforeDecision ? words.situation : title, detail: '' };
  const { headline, detail } = story.scene[language];
  return { text: headline, detail };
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
