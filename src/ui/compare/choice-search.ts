/** Finds the changes to a run that match a query. */
import { ruleWithSwitch } from '#scenario';
import type { Catalogue } from '#view/text';
import { type Searchable, TextSearch } from '../controls/search/text-search.ts';
import type { Choice } from './choices.ts';

/** Also searches `versus`, which has the names that files use, such as `preVote`. An empty query matches every choice. */
export function matchingChoices({ language }: Catalogue, choices: readonly Choice[], query: string): readonly Choice[] {
  if (query === '') return choices;
  const describe = ({ title, about = '', versus, subject = '' }: Choice): Searchable => {
    const rule = ruleWithSwitch(subject)?.[language];
    return { title, keywords: [versus, rule?.title ?? '', rule?.keywords ?? ''], sentences: about };
  };
  return new TextSearch(choices, describe).search(query).flatMap(({ item, isComplete }) => (isComplete ? item : []));
}
