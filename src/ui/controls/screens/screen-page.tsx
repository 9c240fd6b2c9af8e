/** The body of a screen without a run: a scrolling column under the header. */

import type { ComponentProps, ReactNode } from 'react';
import { useSession } from '../../session-context.tsx';
import { useStateAttributes } from './page-marks.ts';
import styles from './screen-page.module.css';
import { usePlace } from './use-place.ts';

interface ScreenPageProps extends ComponentProps<'main'> {
  /** The accessible name. */
  readonly label: string;
  /** `full`: the children take the whole area and lay it out themselves. */
  readonly width?: 'text' | 'wide' | 'full';
}

export function ScreenPage({ label, width = 'text', className = '', children, ...rest }: ScreenPageProps): ReactNode {
  const root = useStateAttributes(useSession());
  usePlace(root);
  return (
    <main ref={root} className={`${styles.page} ${className}`} aria-label={label} tabIndex={-1} {...rest}>
      {width === 'full' ? (
        children
      ) : (
        <div className={styles.column} data-width={width}>
          {children}
        </div>
      )}
    </main>
  );
}
