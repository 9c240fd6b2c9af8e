/** The body of a screen without a run: a scrolling area under the header. Most screens use it through `Page`. */

import type { ComponentProps, ReactNode } from 'react';
import { useSession } from '../../session-context.tsx';
import { useStateAttributes } from './page-marks.ts';
import styles from './screen-page.module.css';
import { usePlace } from './use-place.ts';

interface ScreenPageProps extends ComponentProps<'main'> {
  /** The accessible name. */
  readonly label: string;
  /** The screen restores its scroll position itself. */
  readonly keepsOwnPosition?: boolean;
}

export function ScreenPage({ label, keepsOwnPosition = false, className = '', ...rest }: ScreenPageProps): ReactNode {
  const root = useStateAttributes(useSession());
  usePlace(root, keepsOwnPosition);
  return <main ref={root} className={`${styles.page} ${className}`} aria-label={label} tabIndex={-1} {...rest} />;
}
