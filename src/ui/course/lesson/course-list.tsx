/** The lists of cards on the Learn screen. */
import type { MouseEvent, ReactNode } from 'react';
import styles from './learn-screen.module.css';

export function CourseList({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  return (
    <section aria-label={title}>
      <h2>{title}</h2>
      <ol className={styles.list}>{children}</ol>
    </section>
  );
}

interface CourseCardProps {
  readonly href: string | undefined;
  /** Replaces following the link, except when it opens in a new tab or window. */
  readonly onOpen?: () => void;
  readonly number?: string | number | undefined;
  /** Stands above the title, and says what the learner will do. */
  readonly label?: string | undefined;
  readonly picture?: ReactNode;
  readonly title: string;
  readonly about: ReactNode;
  /** The learner's progress. */
  readonly children?: ReactNode;
}

export function CourseCard({ href, onOpen, number, label, picture, title, about, children }: CourseCardProps): ReactNode {
  const open = (event: MouseEvent): void => {
    if (onOpen === undefined || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    onOpen();
  };
  return (
    <li>
      <a className={styles.line} href={href} onClick={open}>
        <span className={styles.number}>{number}</span>
        <span>
          {label !== undefined && <small className={styles.label}>{label}</small>}
          <strong>{title}</strong>
          <small>{about}</small>
        </span>
        {picture === undefined ? (
          children
        ) : (
          <span className={styles.aside}>
            {picture}
            {children}
          </span>
        )}
      </a>
    </li>
  );
}
