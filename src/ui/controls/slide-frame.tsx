/** The parts of the frame that every slide shares. Present sets their sizes, and whether the footer is shown. */
import type { CSSProperties, ReactNode } from 'react';
import { textWidth } from '#view/drawing';
import styles from './slide-frame.module.css';

interface SlideTitleProps {
  readonly text: string;
  readonly as?: 'h2' | 'p';
  readonly isViolation?: boolean;
  /** The title only says what comes next, so it is muted. */
  readonly isPassing?: boolean;
  /** The text with its markup, if it has any. */
  readonly children?: ReactNode;
}

/** A title that is too long for one line shrinks before it wraps. */
export function SlideTitle({ text, as: Element = 'h2', isViolation, isPassing, children = text }: SlideTitleProps): ReactNode {
  const style = { '--ems': Math.max(1, textWidth(text, 1)) } as CSSProperties;
  return (
    <Element className={styles.title} style={style} data-violation={isViolation} data-passing={isPassing}>
      {children}
    </Element>
  );
}

/** The number of the scene. It is read with the slide's text, but drawn at the right end of the footer. */
export function SlidePlace({ children }: { readonly children: ReactNode }): ReactNode {
  return <p className={styles.place}>{children}</p>;
}
