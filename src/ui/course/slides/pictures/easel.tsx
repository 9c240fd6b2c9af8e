/** Draws one picture of a run on a stage outside the window. */
import { type ReactNode, useCallback, useEffect, useMemo, useRef } from 'react';
import { createPortal } from 'react-dom';
import { ownLessonId } from '#scenario';
import { holdBackgroundWork } from '#session';
import { type Picture, withFonts } from '../../../pictures/picture.ts';
import { elementPicture } from '../../../pictures/stage-picture.ts';
import { PICTURE_WIDTH, type RunPictureSpec } from '../../content/pictures/pictures.ts';
import { useCourseRun } from '../../lesson/course-run.ts';
import { StillStage } from '../still-stage.tsx';
import type { Drawn } from './drawn.ts';
import styles from './run-picture.module.css';
import { pictureFragment, pictureSource, pictureStill } from './scene.ts';

/** Without this, the browser rounds each letter's width when the picture is scaled, and words overflow their cells. */
const EXACT_TEXT = '<style>text{text-rendering:geometricPrecision}</style>';

interface EaselProps {
  readonly spec: RunPictureSpec;
  readonly onDrawn: (drawn: Drawn) => void;
}

export function Easel({ spec, onDrawn }: EaselProps): ReactNode {
  const { run, failure } = useCourseRun(useMemo(() => ownLessonId(pictureSource(spec), false), [spec]));
  const box = useRef<HTMLDivElement>(null);
  const { compared, width = PICTURE_WIDTH, height } = spec;
  const still = useMemo(() => run && pictureStill(run, spec), [run, spec]);
  const onPicture = useCallback(
    async (whole: Picture | undefined) => {
      const side = compared && box.current?.querySelector<HTMLElement>(`section > [data-side="${compared.side}"]`);
      const picture = whole && side ? elementPicture(side, '', undefined) : whole;
      const svg = picture && (await withFonts(picture.svg.replace(/<\/svg>$/, `${EXACT_TEXT}</svg>`)));
      onDrawn({
        image: svg && `data:image/svg+xml,${encodeURIComponent(svg)}`,
        fragment: run && (await pictureFragment(run, spec)),
      });
    },
    [run, spec, compared, onDrawn],
  );
  useEffect(() => {
    if (failure !== undefined) onDrawn({ image: undefined, fragment: undefined });
  }, [failure, onDrawn]);
  // Prefetching would compete with the drawing.
  useEffect(holdBackgroundWork, []);
  const size = { width: (compared && spec.rule === undefined ? 2 : 1) * width, height };
  return createPortal(
    <div ref={box} className={styles.easel} style={size} data-part="easel" aria-hidden="true">
      {still !== undefined && <StillStage still={still} onPicture={onPicture} />}
    </div>,
    document.body,
  );
}
