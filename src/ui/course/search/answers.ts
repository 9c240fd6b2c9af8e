/** The one index that the header's search, the gallery, Compare and Add a part share. */
import type { Catalogue } from '#view/text';
import { type Match, TextSearch } from '../../controls/search/text-search.ts';
import type { SearchEntry } from '../../feature.ts';
import { type Answer, allAnswers } from './answer-list.ts';

/** An answer that lacks a word of the query is listed if its score is at least this share of the best score. */
const MIN_SCORE_SHARE = 0.25;
/** The limit for each kind, so that a list of scenarios is not crowded out by rules. */
const MAX_ANSWERS_OF_KIND = 16;
/** A list puts an answer of its own kind first if the answer has at least this share of the best score. */
const MIN_PREFERRED_SHARE = 0.5;
/** Among equally good matches, an explanation is more useful than an example, and an identifier is the least useful. */
const KIND_BOOSTS: Readonly<Record<Answer['kind'], number>> = {
  section: 1.2,
  rule: 1.15,
  misconception: 1.15,
  scenario: 1,
  identifier: 0.85,
};
const NO_ENTRIES: readonly SearchEntry[] = [];

interface Index {
  readonly entries: readonly SearchEntry[];
  readonly search: TextSearch<Answer>;
}

const indexes = new WeakMap<Catalogue, Index>();

/** The index is built at the first query, and again if the features' entries have arrived since. */
function indexFor(text: Catalogue, entries: readonly SearchEntry[]): TextSearch<Answer> {
  const known = indexes.get(text);
  if (known?.entries === entries) return known.search;
  const search = new TextSearch(allAnswers(text, entries), (answer) => ({ ...answer, boost: KIND_BOOSTS[answer.kind] }), text.top.synonyms);
  indexes.set(text, { entries, search });
  return search;
}

/** Returns the matches, the best first. An identifier whose name or alias is the whole query comes before all others. */
export function findAnswers(query: string, text: Catalogue, entries = NO_ENTRIES): readonly Match<Answer>[] {
  if (query.trim() === '') return [];
  const matches = indexFor(text, entries).search(query);
  const minScore = MIN_SCORE_SHARE * (matches[0]?.score ?? 0);
  const named = matches.filter(({ item }) => isNamedBy(item, query));
  const aliased = matches.filter(({ item }) => aliasFor(item, query) !== undefined);
  const listed = [...new Set([...named, ...aliased, ...matches.filter(({ score, isComplete }) => isComplete || score >= minScore)])];
  return listed.filter(
    ({ item }, place) => listed.slice(0, place).filter((each) => each.item.kind === item.kind).length < MAX_ANSWERS_OF_KIND,
  );
}

/** Moves the good matches of one kind to the front. */
export function withKindFirst(matches: readonly Match<Answer>[], kind: Answer['kind']): readonly Match<Answer>[] {
  const minScore = MIN_PREFERRED_SHARE * Math.max(...matches.map(({ score }) => score));
  const hasFullMatch = matches.some(({ isPartial }) => !isPartial);
  const preferred = matches.filter(({ item, score, isPartial }) => item.kind === kind && score >= minScore && !(isPartial && hasFullMatch));
  return [...new Set([...preferred, ...matches])];
}

/** For a list that has its own matches by name, and no room to say that an answer is only partial. */
export function fullAnswersTo(query: string, text: Catalogue): readonly Answer[] {
  return findAnswers(query, text).flatMap(({ item, isPartial }) => (isPartial ? [] : item));
}

export function isNamedBy({ entry }: Answer, query: string): boolean {
  return entry?.name.toLowerCase() === query.trim().toLowerCase();
}

/** Returns the alias that the query spells out. `Put` is enough for `kvServer.Put`. */
function aliasFor({ entry }: Answer, query: string): string | undefined {
  return entry?.aliases?.find((alias) => `.${alias.toLowerCase()}`.endsWith(`.${query.trim().toLowerCase()}`));
}

/** Returns the title with the answer's kind. An identifier that was found by an alias shows that alias before its name. */
export function answerLabel(answer: Answer, query: string, { compare }: Catalogue): string {
  const { kind, title } = answer;
  if (kind === 'rule') return compare.whyRule(title);
  if (kind !== 'identifier') return compare.found[kind](title);
  const alias = isNamedBy(answer, query) ? undefined : aliasFor(answer, query);
  return alias === undefined ? title : `${alias} → ${title}`;
}
