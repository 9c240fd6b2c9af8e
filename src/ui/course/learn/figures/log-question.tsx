/** Optional generated questions about logs, answered in their chapter. The feature that generates them loads when they are opened. */
import { type ReactNode, useState } from 'react';
import { lazy } from '../../../controls/loading/lazy.ts';
import { reveal } from '../../../controls/offer-focus.ts';
import { features } from '../../../installed-features.ts';
import { useText } from '../../../session-context.tsx';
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

export function LogQuestion({ kind }: { readonly kind: LogQuestionKind }): ReactNode {
  const { course: words } = useText();
  const [wasOpened, setOpened] = useState(false);
  return (
    <details ref={revealNextQuestions} className={styles.practice} data-figure={kind} onToggle={() => setOpened(true)}>
      <summary>{words.logQuestions[kind]}</summary>
      {wasOpened && <ChapterQuestion kind={kind} />}
    </details>
  );
}
