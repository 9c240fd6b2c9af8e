/** Optional generated questions about logs, answered in their chapter. The feature that generates them loads when they are opened. */

import { type CSSProperties, type ReactNode, useEffect, useRef, useState } from 'react';
import { json, tabValue } from '#page/storage.ts';
import { COURSE_WORDS } from '#view/text';
import { lazy } from '../../../controls/loading/lazy.ts';
import { reveal } from '../../../controls/offer-focus.ts';
import { useWords } from '../../../feature-text.ts';
import { features } from '../../../installed-features.ts';
import type { LogQuestionKind } from '../../content/chapters/chapters.ts';
import styles from './figure.module.css';

const ChapterQuestion = lazy(async () => (await features().fetchScreen('homework')).ChapterQuestion ?? (() => null));

/** Shows each question that replaces another. The replacement can move the page so far that the new question is off the screen. */
function revealNextQuestions(practice: HTMLDetailsElement): () => void {
  const observer = new MutationObserver((changes) => {
    if (changes.some(({ removedNodes }) => removedNodes.length > 0)) reveal(practice);
  });
  observer.observe(practice, { childList: true });
  return () => observer.disconnect();
}

/** The height in pixels of each practice that is open, by its kind. */
type OpenPractice = Readonly<Partial<Record<LogQuestionKind, number>>>;

function validHeights(found: unknown): OpenPractice {
  return Object.fromEntries(Object.entries(Object(found)).filter(([, height]) => Number.isFinite(height)));
}

const KEY = 'flotilla/open-practice';
const openPractice = tabValue<OpenPractice>(KEY, json(validHeights), {});

/** Stores whether a practice is open, and how high it is. Returns a function that ends this. */
function keepOpenState(practice: HTMLDetailsElement, kind: LogQuestionKind): () => void {
  const observer = new ResizeObserver(() => {
    // A covered chapter has no size.
    if (practice.offsetHeight === 0) return;
    const { [kind]: _previous, ...others } = openPractice.get();
    openPractice.set(practice.open ? { ...others, [kind]: practice.offsetHeight } : others);
  });
  observer.observe(practice);
  return () => observer.disconnect();
}

export function LogQuestion({ kind }: { readonly kind: LogQuestionKind }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const [keptHeight] = useState(() => openPractice.get()[kind]);
  const [wasOpened, setOpened] = useState(keptHeight !== undefined);
  const practice = useRef<HTMLDetailsElement>(null);
  useEffect(() => revealNextQuestions(practice.current as HTMLDetailsElement), []);
  useEffect(() => keepOpenState(practice.current as HTMLDetailsElement, kind), [kind]);
  return (
    <details
      ref={practice}
      className={styles.practice}
      style={{ '--kept-height': `${keptHeight ?? 0}px` } as CSSProperties}
      open={keptHeight !== undefined}
      data-figure={kind}
      onToggle={() => setOpened(true)}
    >
      <summary>{words.logQuestions[kind]}</summary>
      {wasOpened && <ChapterQuestion kind={kind} />}
    </details>
  );
}
