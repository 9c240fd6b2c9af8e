/** The job of Export that downloads the open run's story for PowerPoint. */
import { type ReactNode, useCallback, useState } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { LocalAddress } from '#ui/kit/links.ts';
import { Note, Row } from '#ui/kit/pages.ts';
import { useSession } from '#ui/session-context.tsx';
import { CREATE_WORDS } from '../../text/index.ts';
import { AddingLink } from '../lecture/adding-link.tsx';
import paper from '../lecture/handout.module.css';
import type { SlideSource } from '../lecture/handout-lesson.tsx';
import { type Part, sourceOf } from '../lecture/lecture.ts';
import { partTitle } from '../lecture/lecture-parts.ts';
import { useLightTheme } from '../lecture/light-theme.ts';
import { PowerPointButton } from './powerpoint-button.tsx';
import { SlideEasel } from './slide-easel.tsx';

export function RunSlides(): ReactNode {
  const session = useSession();
  const text = useWords(CREATE_WORDS);
  const { powerPoint: words } = text.create.lecture;
  const [part, setPart] = useState<Part>();
  const [slides, setSlides] = useState<SlideSource>();
  const onDrawn = useCallback((source: SlideSource) => setSlides(() => source), []);
  const source = part && sourceOf(part);
  const title = part === undefined ? '' : partTitle(text, part);
  const isDrawing = source !== undefined && slides === undefined;
  useLightTheme(isDrawing);
  return (
    <section className={paper.job} aria-label={words.download}>
      <p>{words.about}</p>
      <AddingLink link={async () => (await session.share()) ?? ''} onMade={({ parts }) => setPart(parts[0])} />
      {isDrawing && <Note role="status">{words.drawing}</Note>}
      <Row>
        <PowerPointButton kind="strong" title={title} slides={slides && (() => slides(title, true))} />
      </Row>
      <LocalAddress />
      {source !== undefined && <SlideEasel source={source} edition="1.7" onDrawn={onDrawn} />}
    </section>
  );
}
