/** Draws the scenes of lessons out of sight, in the shape of a slide's picture, which is wider than the handout's. */
import { type ReactNode, useCallback, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import type { QuestionEdition } from '#ui/kit/slides.ts';
import paper from '../lecture/handout.module.css';
import { type DrawnLesson, HandoutLesson, type SlideSource } from '../lecture/handout-lesson.tsx';

interface Lesson {
  readonly source: string;
  readonly edition: QuestionEdition;
}

export type DrawLesson = (lesson: Lesson) => Promise<SlideSource>;

export function SlideEasel({ source, edition, onDrawn }: Lesson & { readonly onDrawn: (slides: SlideSource) => void }): ReactNode {
  const onDone = useCallback((_position: number, { slides }: DrawnLesson) => onDrawn(slides), [onDrawn]);
  return createPortal(
    <div className={paper.unseen} aria-hidden="true" data-paper="no">
      <HandoutLesson source={source} edition={edition} partFragment={undefined} position={0} hasAnswers onDone={onDone} />
    </div>,
    document.body,
  );
}

/** `draw` draws each lesson once, and one at a time. `easel` must be rendered; it is undefined while nothing is being drawn. */
export function useSlideEasel(): { readonly easel: ReactNode | undefined; readonly draw: DrawLesson } {
  const [queue, setQueue] = useState<readonly (Lesson & { readonly onDrawn: (slides: SlideSource) => void })[]>([]);
  const drawings = useRef(new Map<string, Promise<SlideSource>>());
  const keyOf = ({ source, edition }: Lesson): string => `${edition} ${source}`;
  const draw: DrawLesson = ({ source, edition }) => {
    const key = keyOf({ source, edition });
    const known = drawings.current.get(key);
    if (known !== undefined) return known;
    const { promise, resolve } = Promise.withResolvers<SlideSource>();
    const onDrawn = (slides: SlideSource): void => {
      setQueue((waiting) => waiting.filter((lesson) => keyOf(lesson) !== key));
      resolve(slides);
    };
    drawings.current.set(key, promise);
    setQueue((waiting) => [...waiting, { source, edition, onDrawn }]);
    return promise;
  };
  const [next] = queue;
  return { easel: next && <SlideEasel key={keyOf(next)} {...next} />, draw };
}
