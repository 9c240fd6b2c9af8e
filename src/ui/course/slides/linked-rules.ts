/** Finds the rules of the catalogue that slides link to. */
import { ADDRESSABLE_RULES, type CatalogueRule, ruleAddress } from '#scenario';
import type { DeckPart } from './deck.ts';
import { linkTargets } from './slide-inline.tsx';

const LINE_WITH_ONLY_A_LINK = /^\[[^\]]+\]\(#[a-z-]+\)$/gm;

/** Returns each rule once, in the order of the links. */
export function linkedRules(text: string): readonly CatalogueRule[] {
  return [...new Set(linkTargets(text))].flatMap((target) => ADDRESSABLE_RULES.find((rule) => ruleAddress(rule) === target) ?? []);
}

/**
 * Returns the rules whose stories the presenter's keys show on a slide.
 * A summary should not repeat the stories of earlier slides, so a rule is shown again only if its link has a line of its own.
 */
export function storiesOnSlide(parts: readonly DeckPart[], position: number): readonly CatalogueRule[] {
  const texts = parts.map((part) => ('text' in part ? part.text : ''));
  const text = texts[position] ?? '';
  const earlier = texts.slice(0, position).flatMap(linkedRules);
  const onOwnLine = text.match(LINE_WITH_ONLY_A_LINK)?.flatMap(linkedRules) ?? [];
  return linkedRules(text).filter((rule) => onOwnLine.includes(rule) || !earlier.includes(rule));
}

/** Returns the targets of links that look like a rule's address, but name no rule. */
export function unknownRuleLinks(text: string): readonly string[] {
  const addresses = linkTargets(text).flatMap((target) => target.match(/^#rule-[^?]*/)?.[0] ?? []);
  return [...new Set(addresses)].filter((address) => !ADDRESSABLE_RULES.some((rule) => ruleAddress(rule) === address));
}
