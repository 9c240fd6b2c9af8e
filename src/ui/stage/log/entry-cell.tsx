/** A log entry in HTML. `cellShapes` draws the same description in SVG. */

import type { CSSProperties, HTMLAttributes, ReactNode } from 'react';
import type { Term } from '#raft';
import { termLook } from '#view/frame';
import { type EntryCell, termText } from '#view/log';
import styles from './entry-cell.module.css';

const FORMS = { slot: styles.cell, block: `${styles.cell} ${styles.block}`, line: styles.line } as const;

/** The other attributes, such as a role or a handler, go to the cell's element. */
interface EntryCellViewProps extends Omit<HTMLAttributes<HTMLElement>, 'children'> {
  readonly cell: EntryCell & { readonly term: Term };
  /**
   * A `slot` is positioned in a row of logs, and a `block` stands in the normal flow. Both take their size from the variables
   * `--column`, `--cell` and `--cell-font`. A `line` has the term before the command, and takes its size and font from the caller.
   */
  readonly form: keyof typeof FORMS;
  readonly isButton?: boolean;
  /** Only the colour shows the term. */
  readonly omitsTerm?: boolean;
  /** Replaces the short name of the term. */
  readonly termName?: string | undefined;
  /** The node has skipped the command as a duplicate. */
  readonly isSkipped?: boolean;
  /** Another node has a different entry at this index. */
  readonly isConflicting?: boolean;
  /** The term of the entry that this one has replaced, for a badge in the corner. */
  readonly replacedTerm?: Term | undefined;
}

export function EntryCellView(props: EntryCellViewProps): ReactNode {
  const { cell, form, isButton, omitsTerm, termName, isSkipped, isConflicting, replacedTerm, className, style, ...attributes } = props;
  const { term, label, state, isUnsaved } = cell;
  const Element = isButton ? 'button' : 'span';
  return (
    <Element
      type={isButton ? 'button' : undefined}
      className={className === undefined ? FORMS[form] : `${FORMS[form]} ${className}`}
      style={{ ...style, ...termColours(term) }}
      data-stable={state === 'lost' ? undefined : state !== 'in-memory' && !isUnsaved}
      data-committed={state === 'committed'}
      data-striped={termLook(term).striped}
      {...attributes}
    >
      {state === 'lost' && <Strike />}
      {replacedTerm !== undefined && <del className={styles.replaced}>{replacedTerm}</del>}
      {!omitsTerm && (
        // A lesson hides terms in the logs, but not in the editor or in a question.
        <span className={styles.term} data-topic={form === 'block' ? undefined : 'terms'} data-alone={label === '' || undefined}>
          {termName ?? termText(term, label)}
        </span>
      )}
      {label !== '' && (
        <span className={styles.value} data-skipped={isSkipped}>
          {label}
        </span>
      )}
      {isConflicting && <b className={styles.conflict}>≠</b>}
      {state === 'committed' && <CommitTick />}
    </Element>
  );
}

/** The place of an entry that a log does not have. */
export function EmptyCell({ className = '', ...attributes }: HTMLAttributes<HTMLElement>): ReactNode {
  return <span {...attributes} className={`${styles.missing} ${className}`} />;
}

export function termColours(term: Term): CSSProperties {
  const { slot } = termLook(term);
  return { '--fill': `var(--term-${slot})`, '--ink-on': `var(--term-${slot}-ink)` } as CSSProperties;
}

/** Marks a committed entry where its shade alone may not be enough. The style sheet decides where that is. */
export function CommitTick(): ReactNode {
  return (
    <svg className={styles.tick} viewBox="0 0 10 10" aria-hidden="true">
      <circle cx="5" cy="5" r="4.5" />
      <path d="M2.8 5l1.6 1.8 2.8-3.4" />
    </svg>
  );
}

export function Strike(): ReactNode {
  return (
    <svg className={styles.strike} aria-hidden="true">
      <line x1="0" y1="90%" x2="100%" y2="10%" />
    </svg>
  );
}
