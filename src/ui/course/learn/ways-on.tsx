/** The addresses of Learn's pages, and the links that lead from one chapter to its neighbours. */

import type { ReactNode } from 'react';
import { type Destination, navigate } from '#page/route.ts';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Card, Cards } from '../../controls/screens/card.tsx';
import { useWords } from '../../feature-text.ts';
import { ALL_CHAPTERS, type Chapter, chapterAfter, isEtcdChapter } from '../content/chapters/chapters.ts';
import styles from './chapter.module.css';

/** The value of the parameter `chapter` that opens the summary. */
export const SUMMARY = 'summary';

/** The values of the parameter `part` that have a page of their own. */
export const FURTHER_PARTS = ['etcd', 'practice', 'challenges', 'programming'] as const;
export type FurtherPart = (typeof FURTHER_PARTS)[number];

export function toChapter(chapter: string, section?: string): Destination {
  return { screen: 'learn', parameters: { chapter, ...(section && { section }) } };
}

/** Without a part, it leads to the overview of the first course. */
export function toPart(part?: FurtherPart): Destination {
  return { screen: 'learn', parameters: part === undefined ? {} : { part } };
}

export function ContinueWithEtcd(): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  return (
    <Button kind="strong" onClick={() => navigate(toPart('etcd'))}>
      {words.continueWith(words.sections.etcd)}
    </Button>
  );
}

export function Neighbours({ chapter }: { readonly chapter: Chapter }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const previous = ALL_CHAPTERS.find((each) => chapterAfter(each) === chapter);
  const next = chapterAfter(chapter);
  const afterCourse = isEtcdChapter(chapter)
    ? { title: words.sections.challenges, to: toPart('challenges') }
    : { title: words.summary.title, to: toChapter(SUMMARY) };
  return (
    <Cards columns={2} className={styles.neighbours} data-paper="no">
      {previous && (
        <Card title={words.chapters[previous.id].title} text={words.book.previous} to={toChapter(previous.id)} data-way="back" />
      )}
      {next ? (
        <Card title={words.chapters[next.id].title} text={words.book.next} to={toChapter(next.id)} data-way="on" />
      ) : (
        <Card {...afterCourse} text={words.goOn} data-way="on" />
      )}
    </Cards>
  );
}
