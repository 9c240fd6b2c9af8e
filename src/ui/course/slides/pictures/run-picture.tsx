/** A picture of a run with its caption. It has its size before it is drawn, so that the text around it stays in place. */

import { type CSSProperties, type ReactNode, useRef } from 'react';
import { COURSE_WORDS } from '#view/text';
import { Icon } from '../../../controls/icon.tsx';
import { lazy } from '../../../controls/loading/lazy.ts';
import { withWholeAssignments } from '../../../controls/whole-assignments.ts';
import { useWords } from '../../../feature-text.ts';
import { PICTURE_WIDTH, type PlacedPicture, RUN_PICTURES, type RunPictureSpec } from '../../content/pictures/pictures.ts';
import { type Drawn, useDrawing, useDrawn, useFirstUndrawn } from './drawn.ts';
import styles from './run-picture.module.css';

const Easel = lazy(async () => (await import('./easel.tsx')).Easel);

interface RunPictureProps extends PlacedPicture {
  /** The address of the page that opens the run; empty for this one. Without it, as on a slide, the picture is no link. */
  readonly page?: string;
  /** The chapter that shows the picture. Its run then offers the way back. */
  readonly chapter?: string;
  readonly isForPaper?: boolean;
  /** The default is the course's picture of that name. */
  readonly spec?: RunPictureSpec;
}

/** A rule opens over the chapter, and needs no way back. Any other fragment has a query, because it names a step. */
function fragmentOf(name: string, drawn: Drawn | undefined, chapter: string | undefined): string | undefined {
  const needsWayBack = chapter !== undefined && RUN_PICTURES[name]?.rule === undefined;
  return drawn?.fragment && drawn.fragment + (needsWayBack ? `&chapter=${chapter}&picture=${name}` : '');
}

/** Returns the link from a chapter to a picture's run. Undefined until the picture has been drawn. */
export function usePictureFragment(name: string, chapter: string): string | undefined {
  return fragmentOf(name, useDrawn(name), chapter);
}

export function RunPicture({ name, caption, page, chapter, isForPaper = false, spec: ownSpec }: RunPictureProps): ReactNode {
  const { course, screen } = useWords(COURSE_WORDS);
  const spec = ownSpec ?? (RUN_PICTURES[name] as RunPictureSpec);
  const figure = useRef<HTMLElement>(null);
  const { key, drawn, hasEasel, onDrawn } = useDrawing(name, figure, isForPaper);
  const violated = spec.harm?.violates;
  const fragment = fragmentOf(name, drawn, chapter);
  const href = page === undefined || fragment === undefined ? undefined : page + fragment;
  return (
    <figure
      ref={figure}
      className={styles.figure}
      style={{ '--ratio': PICTURE_WIDTH / spec.height } as CSSProperties}
      data-picture={name}
      aria-busy={drawn === undefined}
    >
      {spec.harm !== undefined && (
        <p className={styles.harm}>
          <Icon name="alert" size={16} />
          <span>
            {course.picture.withoutRule} {violated && course.picture.violated(screen.property[violated])}
          </span>
        </p>
      )}
      <div className={styles.image}>
        {drawn?.image !== undefined && <img src={drawn.image} alt="" />}
        {drawn !== undefined && drawn.image === undefined && course.picture.failed}
      </div>
      <figcaption>
        {withWholeAssignments(caption)}{' '}
        {page !== undefined && <a href={href}>{spec.compared === undefined ? course.picture.open : course.picture.openBoth}</a>}
      </figcaption>
      {hasEasel && <Easel key={key} spec={spec} onDrawn={onDrawn} />}
    </figure>
  );
}

/** Draws the `upcoming` pictures out of sight, one at a time, once the `current` ones are ready. */
export function PicturesAhead({ current, upcoming }: Readonly<Record<'current' | 'upcoming', readonly string[]>>): ReactNode {
  const name = useFirstUndrawn([...current, ...upcoming]) ?? '';
  // Without a figure, the drawing starts after a delay, so paging quickly through the slides prepares nothing.
  const { key, hasEasel, onDrawn } = useDrawing(name, useRef(null), false);
  const spec = current.includes(name) ? undefined : RUN_PICTURES[name];
  return hasEasel && spec && <Easel key={key} spec={spec} onDrawn={onDrawn} />;
}

/** The first scene of a run that can be played. It fills its parent. */
export function Poster({ spec }: { readonly spec: RunPictureSpec }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const { key, drawn, hasEasel, onDrawn } = useDrawing(`${spec.run} ${spec.width}`, box, false);
  return (
    <div ref={box} className={styles.poster} aria-busy={drawn === undefined}>
      {drawn?.image !== undefined && <img src={drawn.image} alt="" />}
      {hasEasel && <Easel key={key} spec={spec} onDrawn={onDrawn} />}
    </div>
  );
}
