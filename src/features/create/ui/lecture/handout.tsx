/** A lecture on paper. Its pictures are drawn one part after the other, and printing is offered when all are there. */

import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { hrefOf } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { LocalAddress } from '#ui/kit/links.ts';
import { Note, Page, Row } from '#ui/kit/pages.ts';
import { type DeckPart, takePictures, useAreDrawnForPaper } from '#ui/kit/slides.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import { PowerPointButton } from '../powerpoint/powerpoint-button.tsx';
import type { Slide } from '../powerpoint/slide.ts';
import { storySlides, textSlides } from '../powerpoint/text-slides.ts';
import paper from './handout.module.css';
import { HandoutExperiment } from './handout-experiment.tsx';
import { HandoutLesson, type SlideSource } from './handout-lesson.tsx';
import { HandoutSlide } from './handout-slide.tsx';
import { HandoutStories, storyPictureNames } from './handout-stories.tsx';
import { LectureCrumbs } from './lecture-crumbs.tsx';
import type { LectureDeck } from './lecture-parts.ts';
import { useLightTheme } from './light-theme.ts';

interface Shown {
  readonly answers: boolean;
  readonly notes: boolean;
}

export function Handout({ deck }: { readonly deck: LectureDeck }): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const [shown, setShown] = useState<Shown>({ answers: true, notes: false });
  const [finished, setFinished] = useState(-1);
  const illustrated = deck.parts.flatMap((part, position) =>
    'text' in part && takePictures(part.text).pictures.length === 0 ? [] : position,
  );
  const hasStories = useAreDrawnForPaper(deck.parts.flatMap(storyPictureNames));
  const drawing = illustrated.find((position) => position > finished) ?? (hasStories ? undefined : deck.parts.length - 1);
  const article = useRef<HTMLElement>(null);
  const lessons = useRef(new Map<number, SlideSource>());
  const onDone = useCallback((position: number, slides?: SlideSource) => {
    if (slides !== undefined) lessons.current.set(position, slides);
    setFinished((before) => Math.max(before, position));
  }, []);
  const slides = (): Promise<readonly Slide[]> => slidesOf(deck, article.current, lessons.current, shown, words.handout.openPart);
  useDocumentTitle(deck.title);
  useLightTheme(drawing !== undefined);
  return (
    <Page
      title={words.handout.title}
      above={<LectureCrumbs deck={deck}>{words.handout.title}</LectureCrumbs>}
      actions={<PrintButton isReady={drawing === undefined} />}
      printsHead={false}
    >
      <div className={paper.controls} data-paper="no">
        <Row>
          <Choices shown={shown} onChange={setShown} />
          <PowerPointButton title={deck.title} slides={drawing === undefined ? slides : undefined} />
        </Row>
        {!shown.answers && <Note>{words.handout.withoutAnswers}</Note>}
        {illustrated.length > 0 && <LocalAddress />}
      </div>
      {drawing !== undefined && <p role="status">{words.handout.drawing(drawing, deck.parts.length - 1)}</p>}
      <article
        ref={article}
        className={paper.handout}
        data-density="dense"
        aria-label={words.handout.title}
        aria-busy={drawing !== undefined}
      >
        {deck.parts.slice(0, (drawing ?? deck.parts.length) + 1).map((part, position) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its place.
          <HandoutPart key={position} deck={deck} part={part} position={position} shown={shown} onDone={onDone} />
        ))}
      </article>
    </Page>
  );
}

function PrintButton({ isReady }: { readonly isReady: boolean }): ReactNode {
  const { handout: words } = useWords(CREATE_WORDS).create.lecture;
  return (
    <Button kind="strong" disabled={!isReady} onClick={() => window.print()}>
      {words.print}
    </Button>
  );
}

function Choices({ shown, onChange }: { readonly shown: Shown; readonly onChange: (shown: Shown) => void }): ReactNode {
  const { handout: words } = useWords(CREATE_WORDS).create.lecture;
  return (['answers', 'notes'] as const).map((name) => (
    <label key={name}>
      <input type="checkbox" checked={shown[name]} onChange={({ target }) => onChange({ ...shown, [name]: target.checked })} />
      {words[name]}
    </label>
  ));
}

interface HandoutPartProps {
  readonly deck: LectureDeck;
  readonly part: DeckPart;
  readonly position: number;
  readonly shown: Shown;
  readonly onDone: (position: number, slides?: SlideSource) => void;
}

function HandoutPart({ deck, part, position, shown, onDone }: HandoutPartProps): ReactNode {
  return (
    <section className={paper.part} data-type={part.type}>
      {position === 0 ? <h2>{part.title}</h2> : <h3>{`${position}. ${part.title}`}</h3>}
      {(part.type === 'title' || part.type === 'slide') && <HandoutSlide text={part.text} position={position} onDone={onDone} />}
      {part.type === 'lesson' && (
        <HandoutLesson
          source={part.source}
          edition={part.edition}
          partFragment={partFragment(deck, position)}
          position={position}
          hasAnswers={shown.answers}
          onDone={onDone}
        />
      )}
      {part.type === 'experiment' && <HandoutExperiment experiment={part.experiment} position={position} onDone={onDone} />}
      <HandoutStories part={part} />
      {shown.notes && part.notes !== '' && <p className={paper.notes}>{part.notes}</p>}
    </section>
  );
}

/** Returns the handout as slides. A part's speaker notes go to its first slide, and its stories follow it. */
async function slidesOf(
  deck: LectureDeck,
  article: HTMLElement | null,
  lessons: ReadonlyMap<number, SlideSource>,
  shown: Shown,
  linkLabel: string,
): Promise<readonly Slide[]> {
  const parts = deck.parts.map(async ({ title, notes }, position) => {
    const blocks = [...(article?.children[position]?.querySelectorAll<HTMLElement>(':scope > div') ?? [])];
    const stories = blocks.filter(({ dataset }) => dataset.story !== undefined);
    const own =
      (await lessons.get(position)?.(title, shown.answers)) ?? (blocks[0] === undefined ? [] : await textSlides(blocks[0], title));
    const all = [...own, ...stories.flatMap((story) => storySlides(story, linkLabel))];
    return all.map((slide, at) => (at === 0 && shown.notes ? { ...slide, notes } : slide));
  });
  return (await Promise.all(parts)).flat();
}

/** Only the parts of a built-in lecture have an address that is short and opens in any browser. */
function partFragment({ parameters: { unit } }: LectureDeck, position: number): string | undefined {
  return unit && hrefOf({ screen: 'lecture', parameters: { unit, item: `${position}` } });
}

/** Browsers name a PDF after the document. */
function useDocumentTitle(title: string): void {
  useEffect(() => {
    const rename = (): void => {
      const before = document.title;
      document.title = title;
      window.addEventListener('afterprint', () => Object.assign(document, { title: before }), { once: true });
    };
    window.addEventListener('beforeprint', rename);
    return () => window.removeEventListener('beforeprint', rename);
  }, [title]);
}
