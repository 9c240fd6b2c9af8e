/** The body of a screen that stands beside the stage. On a phone it is below the stage, and the page scrolls between them. */
import { type ReactNode, useEffect, useRef } from 'react';
import styles from './side-panel.module.css';

interface SidePanelProps {
  /** The accessible name. */
  readonly label: string;
  /** A narrow panel stays narrow on a large screen. */
  readonly isNarrow?: boolean;
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

export function SidePanel({ label, isNarrow = false, className = '', children }: SidePanelProps): ReactNode {
  const panel = useRef<HTMLElement>(null);
  useEffect(() => void panel.current?.scrollIntoView({ block: 'nearest' }), []);
  return (
    <aside ref={panel} className={`${styles.panel} ${className}`} aria-label={label} data-narrow={isNarrow} data-paper="no">
      {children}
    </aside>
  );
}
