/** Finds the rules of the catalogue that slides link to. */
import { type CatalogueRule, ruleOfAddress } from '#scenario';
import type { DeckPart } from './deck.ts';
import { linksIn, type SlideLink } from './slide-inline.tsx';

const LINE_WITH_ONLY_A_LINK = /^\[[^\]]+\]\(#[^\s()]+\)[^\S\n]*$/gm;

function rulesOf(links: readonly SlideLink[]): readonly CatalogueRule[] {
  return [...new Set(links.flatMap(({ target }) => ruleOfAddress(target) ?? []))];
}

/** Returns each rule once, in the order of the links. */
export function linkedRules(text: string): readonly CatalogueRule[] {
  return rulesOf(linksIn(text));
}

export function rulesOnOwnLines(text: string): readonly CatalogueRule[] {
  return [...new Set(text.match(LINE_WITH_ONLY_A_LINK)?.flatMap(linkedRules))];
}

function taughtRules(text: string): readonly CatalogueRule[] {
  return rulesOf(linksIn(text).filter(({ isOptional }) => !isOptional));
}

/**
 * Returns the rules whose stories the presenter's keys show on a slide. Optional links do not count.
 * A summary should not repeat the stories of earlier slides, so a rule is shown again only if its link has a line of its own.
 */
export function storiesOnSlide(parts: readonly DeckPart[], position: number): readonly CatalogueRule[] {
  const texts = parts.map((part) => ('text' in part ? part.text : ''));
  const text = texts[position] ?? '';
  const earlier = texts.slice(0, position).flatMap(taughtRules);
  const onOwnLine = rulesOnOwnLines(text);
  return taughtRules(text).filter((rule) => onOwnLine.includes(rule) || !earlier.includes(rule));
}

/** Returns the targets of links that look like a rule's address, but name no rule. */
export function unknownRuleLinks(text: string): readonly string[] {
  const addresses = linksIn(text).flatMap(({ target }) => target.match(/^#rule-[^?]*/)?.[0] ?? []);
  return [...new Set(addresses)].filter((address) => ruleOfAddress(address) === undefined);
}
