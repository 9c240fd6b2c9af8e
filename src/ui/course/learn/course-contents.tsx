/** The contents of Learn: both courses and the further material, with the reader's progress. */

import { type ReactNode, useMemo } from 'react';
import { COURSE_WORDS } from '#view/text';
import { ContentsGroup, ContentsItem } from '../../controls/screens/contents.tsx';
import { useWords } from '../../feature-text.ts';
import { useText } from '../../session-context.tsx';
import { type Chapter, COURSE_CHAPTERS, chapterNumber, isEtcdChapter } from '../content/chapters/chapters.ts';
import { ETCD_CHAPTERS } from '../content/etcd/chapters.ts';
import { furtherChallenges } from '../lesson/course-content.ts';
import { chapterProgress, statusOf } from '../lesson/progress/chapter-progress.ts';
import { useProgress } from '../lesson/progress/progress.ts';
import { ChapterMark } from './activity-card.tsx';
import { listedSections } from './chapter-sections.ts';
import { useLastPosition } from './reading-position.ts';
import { type FurtherPart, SUMMARY, toChapter, toPart } from './ways-on.tsx';

/** Only the course of the open page lists its chapters. */
export function CourseContents({ open }: { readonly open: Chapter | FurtherPart | typeof SUMMARY | 'overview' }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const progress = useProgress();
  const isInEtcd = typeof open === 'object' ? isEtcdChapter(open) : open === 'etcd';
  const items = (chapters: readonly Chapter[]): ReactNode =>
    chapters.map((chapter) => (
      <ContentsItem
        key={chapter.id}
        number={chapterNumber(chapter)}
        title={words.chapters[chapter.id].title}
        to={toChapter(chapter.id)}
        isCurrent={chapter === open}
        mark={<ChapterMark chapter={chapter} />}
      >
        {chapter === open && <SectionItems chapter={chapter} />}
      </ContentsItem>
    ));
  const tally = (statuses: readonly string[]): ReactNode => {
    const done = statuses.filter((status) => status === 'done').length;
    return done > 0 && <small>{words.partlyDone(done, statuses.length)}</small>;
  };
  const courseTally = (chapters: readonly Chapter[]): ReactNode => tally(chapters.map((each) => chapterProgress(progress, each).status));
  return (
    <>
      <ContentsGroup title={words.book.title} to={toPart()} mark={courseTally(COURSE_CHAPTERS)}>
        {!isInEtcd && (
          <>
            <ContentsItem number="" title={words.book.overview} to={toPart()} isCurrent={open === 'overview'} />
            {items(COURSE_CHAPTERS)}
            <ContentsItem number="" title={words.summary.title} to={toChapter(SUMMARY)} isCurrent={open === SUMMARY} />
          </>
        )}
      </ContentsGroup>
      <ContentsGroup title={words.sections.etcd} to={toPart('etcd')} mark={courseTally(ETCD_CHAPTERS)}>
        {isInEtcd && (
          <>
            <ContentsItem number="" title={words.book.overview} to={toPart('etcd')} isCurrent={open === 'etcd'} />
            {items(ETCD_CHAPTERS)}
          </>
        )}
      </ContentsGroup>
      <ContentsGroup title={words.sections.practice} to={toPart('practice')} isCurrent={open === 'practice'} />
      <ContentsGroup
        title={words.challenges}
        to={toPart('challenges')}
        isCurrent={open === 'challenges'}
        mark={tally(furtherChallenges().map((each) => statusOf(progress, each)))}
      />
      <ContentsGroup title={words.sections.programming} to={toPart('programming')} isCurrent={open === 'programming'} />
    </>
  );
}

function SectionItems({ chapter }: { readonly chapter: Chapter }): ReactNode {
  const text = useText();
  const sections = useMemo(() => listedSections(text, chapter), [text, chapter]);
  const current = useLastPosition()?.section;
  return sections.map(({ id, title }) => <ContentsItem key={id} title={title} to={toChapter(chapter.id, id)} isCurrent={id === current} />);
}
