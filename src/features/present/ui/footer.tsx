/** The quiet line under every slide: the lecture and its part, or else the title of the lesson or the run. */
import type { ReactNode } from 'react';
import { useRoute } from '#page/route.ts';
import { titleOf } from '#ui/kit/lesson.ts';
import { useRunTitle } from '#ui/kit/run.ts';
import { deckPlaceOf } from '#ui/kit/slides.ts';
import { useText } from '#ui/session-context.tsx';
import styles from './present.module.css';
import { usePresentedStop } from './presented-lesson.ts';

export function Footer(): ReactNode {
  const text = useText();
  const route = useRoute();
  // A story belongs to the part that it covers.
  const place = deckPlaceOf(route.covered ?? route);
  const lesson = usePresentedStop()?.run;
  const runTitle = useRunTitle();
  if (place === undefined) return <p className={styles.footer}>{lesson === undefined ? runTitle : titleOf(text, lesson)}</p>;
  const { deck, position } = place;
  if (position === 0) return null;
  const partTitle = deck.parts[position]?.title;
  return (
    <p className={styles.footer}>
      <span>{deck.title} · </span>
      {text.present.part(position, deck.parts.length - 1)}
      {partTitle && ` · ${partTitle}`}
    </p>
  );
}
