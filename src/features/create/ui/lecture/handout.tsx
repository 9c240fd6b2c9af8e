/** A lecture on paper. Its pictures are drawn one part after the other, and printing is offered when all are there. */

import { type ReactNode, useCallback, useEffect, useState } from 'react';
import { hrefOf } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { LocalAddress } from '#ui/kit/links.ts';
import { Note, Page, Row } from '#ui/kit/pages.ts';
import { takePictures, useAreDrawnForPaper } from '#ui/kit/slides.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import paper from './handout.module.css';
import { HandoutExperiment } from './handout-experiment.tsx';
import { HandoutLesson } from './handout-lesson.tsx';
import { HandoutSlide } from './handout-slide.tsx';
import { HandoutStories, storyPictureNames } from './handout-stories.tsx';
import { LectureCrumbs } from './lecture-crumbs.tsx';
import type { LectureDeck } from './lecture-parts.ts';

export function Handout({ deck }: { readonly deck: LectureDeck }): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const [shown, setShown] = useState({ answers: true, notes: false });
  const [finished, setFinished] = useState(-1);
  const illustrated = deck.parts.flatMap((part, position) =>
    'text' in part && takePictures(part.text).pictures.length === 0 ? [] : position,
  );
  const hasStories = useAreDrawnForPaper(deck.parts.flatMap(storyPictureNames));
  const drawing = illustrated.find((position) => position > finished) ?? (hasStories ? undefined : deck.parts.length - 1);
  const onDone = useCallback((position: number) => setFinished((before) => Math.max(before, position)), []);
  useDocumentTitle(deck.title);
  useLightTheme(drawing !== undefined);
  const print = (
    <Button kind="strong" disabled={drawing !== undefined} onClick={() => window.print()}>
      {words.handout.print}
    </Button>
  );
  return (
    <Page
      title={words.handout.title}
      above={<LectureCrumbs deck={deck}>{words.handout.title}</LectureCrumbs>}
      actions={print}
      printsHead={false}
    >
      <div className={paper.controls} data-paper="no">
        <Row>
          {(['answers', 'notes'] as const).map((name) => (
            <label key={name}>
              <input type="checkbox" checked={shown[name]} onChange={({ target }) => setShown({ ...shown, [name]: target.checked })} />
              {words.handout[name]}
            </label>
          ))}
        </Row>
        {!shown.answers && <Note>{words.handout.withoutAnswers}</Note>}
        {illustrated.length > 0 && <LocalAddress />}
      </div>
      {drawing !== undefined && <p role="status">{words.handout.drawing(drawing, deck.parts.length - 1)}</p>}
      <article className={paper.handout} data-density="dense" aria-label={words.handout.title} aria-busy={drawing !== undefined}>
        {deck.parts.slice(0, (drawing ?? deck.parts.length) + 1).map((part, position) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its place.
          <section key={position} className={paper.part} data-type={part.type}>
            {position === 0 ? (
              <h2>{part.title}</h2>
            ) : (
              <h3>
                {position}. {part.title}
              </h3>
            )}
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
        ))}
      </article>
    </Page>
  );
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

/** Pictures take their colours from the page, and paper is light. */
function useLightTheme(isDrawing: boolean): void {
  useEffect(() => {
    const { dataset } = document.documentElement;
    const { theme } = dataset;
    if (!isDrawing) return undefined;
    dataset.theme = 'light';
    return () => void Object.assign(dataset, { theme });
  }, [isDrawing]);
}
