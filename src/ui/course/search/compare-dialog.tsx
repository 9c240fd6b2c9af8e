/** Gives the dialog of Compare the shared search, which knows the course too. */
import type { ReactNode } from 'react';
import { ChoiceDialog, type Search } from '../../compare/choice-dialog.tsx';
import type { DialogProps } from '../../feature.ts';
import { findAnswersTo } from './answers.ts';
import { canOpenAnswer, openAnswer } from './open-answer.ts';

const search: Search = (query, session, text) => {
  const { items, isPartial } = findAnswersTo(query, text);
  const results = items.filter(canOpenAnswer).map((answer) => ({
    title: answer.kind === 'rule' ? answer.title : text.compare.found[answer.kind](answer.title),
    about: answer.about,
    open: () => openAnswer(session, text, answer),
  }));
  return { items: results, isPartial };
};

export function SearchingChoiceDialog(props: DialogProps): ReactNode {
  return <ChoiceDialog {...props} search={search} />;
}
