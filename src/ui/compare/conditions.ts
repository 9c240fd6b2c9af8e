/** Names each run of a comparison by a phrase that can stand in a sentence, such as "with PreVote". */
import { followsRaft, mapPair, type Pair, SIDES, type Side } from '#sim';
import type { Catalogue } from '#view/text';
import type { OpenComparison } from '../state/comparison/comparison.ts';
import { sideSettings } from '../state/comparison/side-titles.ts';
import { CONDITIONS } from './text/index.ts';

/** Returns the side of the only run that has a changed rule. */
export function changedSide({ comparison: { sessions } }: OpenComparison): Side | undefined {
  return SIDES.find((side) => !followsRaft(sessions[side].setup()) && followsRaft(sessions[side === 0 ? 1 : 0].setup()));
}

/** The stage has the full titles of both sides, so a sentence names only what tells them apart. */
export function sideConditions(open: OpenComparison, text: Catalogue): Pair<string> {
  const words = CONDITIONS[text.language];
  const settings = sideSettings(text, open.versus, open.comparison.sessions, words);
  return mapPair(settings, (all, side) => {
    const own = all.filter(({ key }) => settings[side === 0 ? 1 : 0].every((other) => other.key !== key));
    const phrases = (own.length > 0 ? own : all).map(({ title, isRule }) => {
      if (!isRule) return title;
      return side === changedSide(open) ? words.changedRule : words.namedRule(title);
    });
    return words.all(phrases) || words.raft;
  });
}
