import type { ReactNode } from 'react';
import { ComparedWords, useComparison } from '#ui/kit/stage.tsx';
import styles from './present.module.css';

interface ComparedOrProps {
  /** The slide shows its author's text, which also describes a comparison. */
  readonly isAuthored?: boolean;
  readonly children: ReactNode;
}

/** The words above the picture: those of both runs in a comparison, and otherwise the children. */
export function ComparedOr({ isAuthored = false, children }: ComparedOrProps): ReactNode {
  const open = useComparison();
  return (
    <div className={styles.top} data-compared={open !== undefined}>
      {open === undefined || isAuthored ? children : <ComparedWords open={open} isSlide />}
    </div>
  );
}
