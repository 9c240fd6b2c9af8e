/** The search that Compare, the palette and Add a part share. It finds rules, scenarios, misconceptions and sections of the course. */
import { type CatalogueRule, presetWords } from '#scenario';
import type { Catalogue } from '#view/text';
import { matchingRules } from '../../compare/rule-search.ts';
import { type Matches, questionSearch } from '../../controls/question-search.ts';
import { courseEntries } from '../../files/editing/course-entries.ts';
import { listedScenarios } from '../../state/library.ts';
import { ALL_CHAPTERS } from '../content/chapters/chapters.ts';
import { courseSection } from '../content/chapters/sections.ts';

export interface Answer {
  readonly kind: 'rule' | 'scenario' | 'misconception' | 'section';
  readonly id: string;
  readonly title: string;
  readonly about: string;
}

interface SearchedAnswer extends Answer {
  readonly keywords: readonly string[];
  readonly sentences: string;
}

const searches = new WeakMap<Catalogue, (query: string) => Matches<Answer>>();

/** Rules come first, unless they match only a part of the question and something else matches all of it. */
export function findAnswersTo(query: string, text: Catalogue): Matches<Answer> {
  const search =
    searches.get(text) ?? questionSearch([...scenarios(text), ...misconceptions(text), ...sections(text)], (each) => each, 'coverage');
  searches.set(text, search);
  const { items, isPartial } = matchingRules(query, text.language);
  const rules = items.map((rule) => ruleAnswer(rule, text));
  const others = search(query);
  const hasRule = rules.length > 0 && !isPartial;
  const hasOther = others.items.length > 0 && !others.isPartial;
  if (hasRule) return { items: [...rules, ...(hasOther ? others.items : [])], isPartial: false };
  return hasOther ? { items: [...others.items, ...rules], isPartial: false } : { items: [...rules, ...others.items], isPartial: true };
}

/** For a list that has its own matches by name, and no room to say that an answer is only partial. */
export function fullAnswersTo(query: string, text: Catalogue): readonly Answer[] {
  if (query.trim() === '') return [];
  const { items, isPartial } = findAnswersTo(query, text);
  return isPartial ? [] : items;
}

function ruleAnswer(rule: CatalogueRule, { language }: Catalogue): Answer {
  return { kind: 'rule', id: rule.id, title: rule[language].title, about: rule[language].consequence };
}

function scenarios(text: Catalogue): readonly SearchedAnswer[] {
  return listedScenarios(text).map(({ id, title, summary, more }) => {
    const keywords = [id, summary, presetWords(id, 'en')?.title ?? ''];
    return { kind: 'scenario', id, title, about: summary, keywords, sentences: more };
  });
}

function misconceptions(text: Catalogue): readonly SearchedAnswer[] {
  const entries = courseEntries(text, ['misconceptions'], () => {});
  return entries.map(({ id, title, about }) => ({ kind: 'misconception', id, title, about, keywords: [about], sentences: '' }));
}

function sections({ course: words, language }: Catalogue): readonly SearchedAnswer[] {
  return ALL_CHAPTERS.flatMap((chapter) =>
    chapter.parts
      .filter(({ kind }) => kind === 'explanation')
      .map(({ id }): SearchedAnswer => {
        const { title, problem, rule, reason } = courseSection(id, language);
        const sentences = [problem, rule, reason].join(' ');
        const terms = sentences.match(/\*\*.+?\*\*|`.+?`/g) ?? [];
        const keywords = [...terms, rule, courseSection(id, 'en').title];
        return { kind: 'section', id, title, about: words.chapters[chapter.id].title, keywords, sentences };
      }),
  );
}
