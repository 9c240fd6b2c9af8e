/** The body of a screen that stands beside the stage. On a phone it is below the stage, and the page scrolls between them. */
import type { ReactNode } from 'react';
import { focusContent } from '../../controls/offer-focus.ts';
import { useAnnounceAside } from '../../state/room/aside.ts';
import { useScreenIsReady } from '../../state/room/pending-stage.ts';
import styles from './screen-aside.module.css';

interface ScreenAsideProps {
  /** The accessible name. */
  readonly label: string;
  /** A narrow panel stays narrow on a large screen. */
  readonly isNarrow?: boolean;
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

function focusPanel(panel: HTMLElement | null): void {
  if (!panel?.contains(document.activeElement)) focusContent(panel);
}

export function ScreenAside({ label, isNarrow = false, className = '', children }: ScreenAsideProps): ReactNode {
  useAnnounceAside(!isNarrow);
  useScreenIsReady(true);
  return (
    <aside ref={focusPanel} className={`${styles.panel} ${className}`} aria-label={label} data-narrow={isNarrow} data-paper="no">
      {children}
    </aside>
  );
}
