/** Finds the rules that answer a typed question. */
import { type CatalogueRule, RULE_CATALOGUE } from '#scenario';
import type { Language } from '#view/text';
import { type Matches, questionSearch, type Searchable } from '../controls/question-search.ts';

/** Chinese questions use the English names of fields and messages too. */
function describe(rule: CatalogueRule, language: Language): Searchable {
  const { title, situation, consequence, results, sides } = rule[language];
  return {
    title: `${title} ${rule.en.title}`,
    keywords: [...new Set([rule.en.keywords, rule[language].keywords])].flatMap((list) => list.split(/[,，]/)),
    sentences: [situation, consequence, ...results, sides[1]].join(' '),
  };
}

export function matchingRules(query: string, language: Language): Matches<CatalogueRule> {
  return questionSearch(RULE_CATALOGUE, (rule) => describe(rule, language))(query);
}
