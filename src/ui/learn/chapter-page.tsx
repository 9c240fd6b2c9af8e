/** One chapter of Learn: its explanations and activities in reading order, then its misconceptions. */
import { type ReactNode, useEffect, useRef } from 'react';
import { navigate } from '#page/route.ts';
import { Button } from '../controls/button.tsx';
import { offerFocus } from '../controls/offer-focus.ts';
import type { ChapterPlace } from '../lesson/chapter-progress.ts';
import { type Activity, COURSE_CHAPTERS, type Explanation } from '../lesson/chapters.ts';
import { ContinueChapter } from '../lesson/continue-chapter.tsx';
import { explanationIn } from '../lesson/course-content.ts';
import styles from '../lesson/learn-screen.module.css';
import { ScreenPage } from '../screens/screen-page.tsx';
import { useText } from '../session-context.tsx';
import { SlideText } from '../slides/slide-text.tsx';
import { ActivityCard } from './activity-card.tsx';

export function ChapterPage({ chapter, after }: ChapterPlace): ReactNode {
  const { course: words } = useText();
  const number = COURSE_CHAPTERS.indexOf(chapter) + 1;
  const next = COURSE_CHAPTERS[number];
  const { title, about } = words.chapters[chapter.id];
  const article = useRef<HTMLElement>(null);
  useEffect(() => {
    const card = [...(article.current?.querySelectorAll('a') ?? [])].find(({ href }) => href.endsWith(`/${after}`));
    offerFocus(card);
    card?.scrollIntoView();
  }, [after]);
  return (
    <ScreenPage label={words.course}>
      <article ref={article} className={styles.chapter}>
        <a href="#learn">{words.allChapters}</a>
        <h2>{words.title(`${number}`, title)}</h2>
        <p>{about}</p>
        {chapter.parts.map((part) =>
          part.kind === 'explanation' ? (
            <ExplanationText key={part.title} of={part} />
          ) : (
            <ul key={part.id} className={styles.list} data-activity="">
              <ActivityCard
                of={part}
                label={words.activities[part.kind === 'decide' || part.kind === 'challenges' ? part.kind : 'lessons']}
              />
            </ul>
          ),
        )}
        <Misconceptions items={chapter.misconceptions} />
        {next === undefined ? <ContinueWithEtcd /> : <ContinueChapter place={{ chapter: next }} />}
      </article>
    </ScreenPage>
  );
}

export function ContinueWithEtcd(): ReactNode {
  const { course: words } = useText();
  return (
    <Button kind="strong" onClick={() => navigate({ screen: 'learn', parameters: { part: 'etcd' } })}>
      {words.continueWith(words.sections.etcd)}
    </Button>
  );
}

function ExplanationText({ of }: { readonly of: Explanation }): ReactNode {
  const { title, text } = explanationIn(of, useText().language);
  return (
    <section>
      <h3>{title}</h3>
      <SlideText text={text} />
    </section>
  );
}

function Misconceptions({ items }: { readonly items: readonly Activity[] }): ReactNode {
  const { course: words } = useText();
  if (items.length === 0) return null;
  return (
    <section>
      <h3>{words.kinds.misconceptions}</h3>
      <p>{words.aboutMisconceptions}</p>
      <ul className={styles.list}>
        {items.map((item) => (
          <ActivityCard key={item.id} of={item} />
        ))}
      </ul>
    </section>
  );
}
