/** The contents at the side of a page or a dialog. */

import { type ReactNode, useId, useRef, useState } from 'react';
import { type Route, useRoute } from '#page/route.ts';
import { useText } from '../../session-context.tsx';
import { Dialog } from '../dialog.tsx';
import { Icon } from '../icon.tsx';
import styles from './contents.module.css';
import { type LinkTarget, PageLink } from './page-link.tsx';
import { useIsScrollingUp } from './use-scrolling-up.ts';

export function Contents({
  className = '',
  children,
}: {
  readonly className?: string | undefined;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <nav className={`${styles.contents} ${className}`} aria-label={useText().screen.contents} data-paper="no">
      {children}
    </nav>
  );
}

/** Opens the contents over the page, until the reader goes somewhere. */
export function ContentsButton({ children }: { readonly children: ReactNode }): ReactNode {
  const { contents: title } = useText().screen;
  const route = useRoute();
  const [openedAt, setOpenedAt] = useState<Route>();
  const button = useRef<HTMLButtonElement>(null);
  const isScrollingUp = useIsScrollingUp(button);
  return (
    <>
      <button
        ref={button}
        type="button"
        className={styles.opener}
        data-sticky={isScrollingUp}
        aria-haspopup="dialog"
        data-paper="no"
        onClick={() => setOpenedAt(route)}
      >
        <Icon name="menu" />
        {title}
      </button>
      {openedAt === route && (
        <Dialog title={title} className={styles.drawer} onClose={() => setOpenedAt(undefined)}>
          <Contents>{children}</Contents>
        </Dialog>
      )}
    </>
  );
}

interface ContentsGroupProps extends LinkTarget {
  readonly title: string;
  /** The title links to the open page. */
  readonly isCurrent?: boolean;
  /** The reader's progress. */
  readonly mark?: ReactNode;
  /** `ContentsItem`s. A group without them is a link. */
  readonly children?: ReactNode;
}

export function ContentsGroup({ title, isCurrent = false, mark, children, ...target }: ContentsGroupProps): ReactNode {
  const id = useId();
  if (!children) {
    return (
      <PageLink className={styles.group} aria-current={isCurrent && 'page'} {...target}>
        <span className={styles.title}>{title}</span>
        {mark}
        <Icon name="right" size={14} />
      </PageLink>
    );
  }
  return (
    <>
      <p id={id} className={styles.group}>
        {title}
      </p>
      <ul aria-labelledby={id}>{children}</ul>
    </>
  );
}

interface ContentsItemProps extends ContentsGroupProps {
  /** An empty string aligns the title with its numbered neighbours. */
  readonly number?: string | number;
}

/** Its children are the items of its sections. */
export function ContentsItem({ title, number, isCurrent = false, mark, children, ...target }: ContentsItemProps): ReactNode {
  return (
    <li>
      <PageLink className={styles.item} aria-current={isCurrent} {...target}>
        {number !== undefined && <span className={styles.number}>{number}</span>}
        <span className={styles.title}>{title}</span>
        {mark}
      </PageLink>
      {children && <ul className={styles.sections}>{children}</ul>}
    </li>
  );
}
