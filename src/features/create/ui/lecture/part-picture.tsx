/** The picture on a part's card. Runs are drawn one at a time, and only near the window, so that the page stays responsive. */
import { memo, type ReactNode, type RefObject, useCallback, useEffect, useId, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { create } from 'zustand';
import { placeAt } from '#scenario';
import { Icon } from '#ui/controls/icon.tsx';
import { isPrediction, usePartRun } from '#ui/kit/lesson.ts';
import type { Picture } from '#ui/kit/pictures.ts';
import { type DeckPart, type Drawn, lessonStill, RunPicture, StillStage, TextSlide, useDrawing, useExperiments } from '#ui/kit/slides.ts';
import { useText } from '#ui/session-context.tsx';
import { ICONS } from '../icons.ts';
import paper from './handout.module.css';
import { imageAddress } from './handout-figure.tsx';
import styles from './lecture.module.css';
import { firstSentence, previewScene, slidePreview } from './part-preview.ts';

interface PartPictureProps {
  readonly part: DeckPart;
  /** A run that asks for a prediction shows how it ends. Only the author's editor may do that, because a class sees the overview. */
  readonly showsOutcome?: boolean;
}

export function PartPicture({ part, showsOutcome = false }: PartPictureProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const isNear = useIsNear(box);
  return (
    <div ref={box} className={styles.picture} aria-hidden="true" inert>
      {isNear && <Preview {...part} showsOutcome={showsOutcome} />}
    </div>
  );
}

function useIsNear(box: RefObject<HTMLElement | null>): boolean {
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    if (box.current === null) return undefined;
    const options = { root: box.current.closest('main'), rootMargin: '300px 0px' };
    const observer = new IntersectionObserver((entries) => setNear(entries.at(-1)?.isIntersecting === true), options);
    observer.observe(box.current);
    return () => observer.disconnect();
  }, [box]);
  return isNear;
}

/** Each edit of a lecture makes new parts, and only those with other fields are laid out again. */
const Preview = memo(function Preview(part: DeckPart & { readonly showsOutcome: boolean }): ReactNode {
  const experiments = useExperiments(part.type === 'experiment');
  if (part.type === 'lesson') return <LessonPicture source={part.source} showsOutcome={part.showsOutcome} />;
  if (part.type === 'experiment') return experiments?.smallPlot(part.experiment) ?? <Icon path={ICONS.plot} size={48} />;
  const preview = slidePreview(part.text);
  if ('picture' in preview) {
    return (
      <>
        <Icon name="cluster" size={32} />
        <RunPicture name={preview.picture} caption="" />
      </>
    );
  }
  // The card has the title already.
  const title = part.type === 'title' || preview.text === '' ? part.title : '';
  return (
    <div className={styles.miniature}>
      <TextSlide type={part.type} title={title} text={preview.text} />
    </div>
  );
});

/** The ids of the pictures that wait to be drawn. The first is being drawn. */
const useQueue = create<{ readonly ids: readonly string[] }>(() => ({ ids: [] }));

function useTurn(isWaiting: boolean): boolean {
  const id = useId();
  useEffect(() => {
    if (!isWaiting) return undefined;
    useQueue.setState(({ ids }) => ({ ids: [...ids, id] }));
    return () => useQueue.setState(({ ids }) => ({ ids: ids.filter((other) => other !== id) }));
  }, [id, isWaiting]);
  return useQueue(({ ids }) => ids[0] === id) && isWaiting;
}

interface LessonPictureProps {
  readonly source: string;
  readonly showsOutcome: boolean;
}

function LessonPicture({ source, showsOutcome }: LessonPictureProps): ReactNode {
  const { key, drawn, onDrawn } = useDrawing(`${showsOutcome} ${source}`, useRef(null), false);
  const hasTurn = useTurn(drawn === undefined);
  const { language } = useText();
  const sentence = useMemo(() => firstSentence(source, language), [source, language]);
  if (drawn?.image !== undefined) return <img src={drawn.image} alt="" />;
  return (
    <span aria-busy={drawn === undefined}>
      {sentence === '' ? <Icon name="cluster" size={32} /> : <span className={styles.standIn}>{sentence}</span>}
      {hasTurn && <LessonEasel key={key} source={source} showsOutcome={showsOutcome} onDrawn={onDrawn} />}
    </span>
  );
}

function LessonEasel({ source, showsOutcome, onDrawn }: LessonPictureProps & { readonly onDrawn: (drawn: Drawn) => void }): ReactNode {
  // The cluster identifies a part better than a decision board, whichever question the part asks.
  const { run, failure } = usePartRun({ source, edition: '1.7' });
  const still = useMemo(() => {
    if (!run?.steps.length) return undefined;
    const { steps } = run;
    if (showsOutcome && steps.some(isPrediction)) return lessonStill(run, placeAt(steps.length - 1));
    return lessonStill(run, placeAt(isPrediction(steps[0]) ? 0 : previewScene(steps)));
  }, [run, showsOutcome]);
  const onPicture = useCallback(
    async (picture: Picture | undefined) => onDrawn({ image: picture && (await imageAddress(picture)), fragment: undefined }),
    [onDrawn],
  );
  const hasNoScene = failure !== undefined || run?.steps.length === 0;
  useEffect(() => {
    if (hasNoScene) void onPicture(undefined);
  }, [hasNoScene, onPicture]);
  return createPortal(
    <div className={paper.easel} data-part="easel" aria-hidden="true">
      {still && <StillStage still={still} onPicture={onPicture} />}
    </div>,
    document.body,
  );
}
