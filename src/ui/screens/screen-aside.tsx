/** The body of a screen that stands beside the stage. On a phone it is below the stage, and the page scrolls between them. */
import type { ReactNode } from 'react';
import styles from './screen-aside.module.css';

interface ScreenAsideProps {
  /** The accessible name. */
  readonly label: string;
  /** A narrow panel stays narrow on a large screen. */
  readonly isNarrow?: boolean;
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

export function ScreenAside({ label, isNarrow = false, className = '', children }: ScreenAsideProps): ReactNode {
  return (
    <aside className={`${styles.panel} ${className}`} aria-label={label} data-narrow={isNarrow} data-paper="no">
      {children}
    </aside>
  );
}
