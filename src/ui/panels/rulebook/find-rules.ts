/** Filters the rulebook with the page's search, which accepts whole questions, typing mistakes and Chinese. */
import { ruleWithSwitch } from '#scenario';
import { bugReports, RULEBOOK, type RulebookEntry } from '#view/rulebook';
import { type Catalogue, SEARCH_WORDS } from '#view/text';
import { type Searchable, TextSearch } from '../../controls/search/text-search.ts';

const indexes = new WeakMap<Catalogue, TextSearch<RulebookEntry>>();

/** Returns the rules that have every word of the query or, if there are none, most of its words. They keep their groups and order. */
export function findRules(text: Catalogue, query: string): typeof RULEBOOK {
  if (query.trim() === '') return RULEBOOK;
  const matches = indexFor(text).search(query);
  const complete = matches.filter(({ isComplete }) => isComplete);
  const best = complete.length > 0 ? complete : matches.filter(({ isPartial }) => !isPartial);
  const found = new Set(best.map(({ item }) => item));
  const groups = RULEBOOK.map(({ group, entries }) => ({ group, entries: entries.filter((entry) => found.has(entry)) }));
  return groups.filter(({ entries }) => entries.length > 0);
}

function indexFor(text: Catalogue): TextSearch<RulebookEntry> {
  const known = indexes.get(text);
  if (known !== undefined) return known;
  const entries = RULEBOOK.flatMap((group) => group.entries);
  const index = new TextSearch(entries, (entry) => describe(text, entry), SEARCH_WORDS[text.language].synonyms);
  indexes.set(text, index);
  return index;
}

/** A rule also has the keywords under which the header's search finds the stories of its broken forms. */
function describe({ rulebook, language }: Catalogue, { rule, breaks }: RulebookEntry): Searchable {
  const { title, says } = rulebook.rule[rule];
  const storyKeywords = breaks.map((id) => ruleWithSwitch(id)?.[language].keywords ?? '');
  const reports = breaks.flatMap(bugReports).map(({ label }) => label);
  const forms = breaks.map((id) => `${rulebook.break[id].does} ${rulebook.break[id].who ?? ''}`);
  return { title, keywords: [rule, ...breaks, ...storyKeywords, ...reports], sentences: [says, ...forms].join(' ') };
}
