/** Gives the dialog of Compare the shared search, with rules first. */
import { type ReactNode, useCallback } from 'react';
import { ChoiceDialog, type Search } from '../../compare/choice-dialog.tsx';
import type { DialogProps } from '../../feature.ts';
import { answerDetail, answerLabel, findAnswers, withKindFirst } from './answers.ts';
import { canOpenAnswer, openAnswer } from './open-answer.ts';
import { useIndexedEntries } from './use-index.ts';

const MAX_RESULTS = 10;

export function SearchingChoiceDialog(props: DialogProps): ReactNode {
  const entries = useIndexedEntries();
  const search = useCallback<Search>(
    (query, session, text) => {
      const available = findAnswers(query, text, entries).filter(({ item }) => canOpenAnswer(item));
      const matches = withKindFirst(available, 'rule').slice(0, MAX_RESULTS);
      const items = matches.map(({ item }) => ({
        title: item.kind === 'rule' ? item.title : answerLabel(item, query, text),
        about: answerDetail(item, query),
        open: () => openAnswer(session, text, item),
      }));
      return { items, isPartial: matches.every(({ isPartial }) => isPartial) };
    },
    [entries],
  );
  return <ChoiceDialog {...props} search={search} isIndexed={entries !== undefined} />;
}
