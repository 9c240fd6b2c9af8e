/** The buttons of a lesson's step. The first one gets the focus, so that Enter continues. */

import { type ReactNode, useEffect, useRef } from 'react';
import { offerFocus } from '../controls/offer-focus.ts';
import styles from './lesson.module.css';

export function Next({ children }: { readonly children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => offerFocus(box.current?.querySelector<HTMLElement>('button:not([data-low])')), []);
  return (
    <div ref={box} className={styles.next}>
      {children}
    </div>
  );
}
