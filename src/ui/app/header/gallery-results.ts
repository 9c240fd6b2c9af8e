/** The gallery’s results for a query. */
import { useMemo } from 'react';
import type { Answer } from '../../course/search/answer-list.ts';
import { findAnswers } from '../../course/search/answers.ts';
import { canOpenAnswer } from '../../course/search/open-answer.ts';
import type { SearchEntry } from '../../feature.ts';
import { useText } from '../../session-context.tsx';
import { type Listed, listedScenarios } from '../../state/library.ts';
import { isGradedLessonOpen } from '../../state/open-lesson.ts';

const MAX_OTHER_ANSWERS = 8;

interface GalleryResults {
  /** All scenarios, if the query is empty. */
  readonly scenarios: readonly Listed[];
  readonly others: readonly Answer[];
  /** There are results, but none matches the whole query. */
  readonly isPartial: boolean;
}

export function useGalleryResults(query: string, entries: readonly SearchEntry[] | undefined): GalleryResults {
  const text = useText();
  return useMemo(() => {
    const all = listedScenarios(text);
    if (query.trim() === '') return { scenarios: all, others: [], isPartial: false };
    const isOffered = (answer: Answer): boolean => answer.kind === 'scenario' || (canOpenAnswer(answer) && !isGradedLessonOpen());
    const matches = findAnswers(query, text, entries).filter(({ item }) => isOffered(item));
    const answers = matches.map(({ item }) => item);
    return {
      scenarios: answers.flatMap(({ kind, id }) => (kind === 'scenario' ? all.filter((scenario) => scenario.id === id) : [])),
      others: answers.filter(({ kind }) => kind !== 'scenario').slice(0, MAX_OTHER_ANSWERS),
      isPartial: matches.length > 0 && matches.every(({ isPartial }) => isPartial),
    };
  }, [query, text, entries]);
}
