/** The body of a screen without a run: a scrolling area under the header. Most screens use it through `Page`. */

import { type ComponentProps, type ReactNode, useRef } from 'react';
import { StateAttributes } from './page-marks.ts';
import styles from './screen-page.module.css';
import { HEADINGS, type PageOutline } from './scroll-position.ts';
import { usePlace } from './use-place.ts';

interface ScreenPageProps extends ComponentProps<'main'> {
  /** The accessible name. */
  readonly label: string;
  /** How the reader's position is measured. By default, it is measured from the headings. */
  readonly outline?: PageOutline;
}

export function ScreenPage({ label, outline = HEADINGS, className = '', ...rest }: ScreenPageProps): ReactNode {
  const root = useRef<HTMLElement>(null);
  usePlace(root, outline);
  return (
    <>
      <main ref={root} className={`${styles.page} ${className}`} aria-label={label} tabIndex={-1} {...rest} />
      <StateAttributes root={root} />
    </>
  );
}
