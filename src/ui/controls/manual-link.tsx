/** A link to a page of the manual, which the build renders from docs/. It opens in a new tab so that the run stays open. */
import type { ReactNode } from 'react';
import styles from './manual-link.module.css';

interface ManualLinkProps {
  /** The page's file name in docs/, without `.md`. The default is the index. */
  readonly page?: string;
  /** The anchor of a heading on that page. */
  readonly section?: string;
  readonly children: ReactNode;
}

export function ManualLink({ page = 'index', section, children }: ManualLinkProps): ReactNode {
  const fragment = section === undefined ? '' : `#${section}`;
  return (
    <a className={styles.link} href={`manual/${page}.html${fragment}`} hrefLang="en" target="_blank" rel="noopener noreferrer">
      {children}
    </a>
  );
}
