/** The beginning of a text that is about to be saved. */
import type { ReactNode } from 'react';
import styles from './export.module.css';

/** A preview is made from at most this many steps, so that it is quick in a long run. */
export const PREVIEW_STEPS = 200;
const PREVIEW_CHARACTERS = 4_000;

export function TextPreview({ text }: { readonly text: string }): ReactNode {
  return (
    <pre className={styles.text} aria-hidden="true">
      {text.slice(0, PREVIEW_CHARACTERS)}
    </pre>
  );
}
