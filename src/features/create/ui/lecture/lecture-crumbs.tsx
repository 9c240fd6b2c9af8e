/** The way back from a lecture's pages. With a `deck`, it also leads to that lecture's overview. */
import type { ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { Crumbs } from '#ui/kit/pages.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import type { LectureDeck } from './lecture-parts.ts';

export function LectureCrumbs({ deck, children }: { readonly deck?: LectureDeck; readonly children?: ReactNode }): ReactNode {
  const { teach, lecture } = useWords(CREATE_WORDS).create;
  const overview = deck === undefined ? [] : [{ title: lecture.label, to: { screen: 'lecture', parameters: deck.parameters } }];
  // A student who has received the lecture did not come from Teach.
  const area = deck?.parameters.lecture === undefined ? [{ title: teach, to: { screen: 'teach' } }] : [];
  return <Crumbs parents={[...area, ...overview]}>{children ?? lecture.label}</Crumbs>;
}
