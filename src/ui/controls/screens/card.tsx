/** Cards in a grid. A card that has a target opens it wherever it is clicked. */
import { type ComponentProps, type CSSProperties, type ReactNode, useId } from 'react';
import styles from './card.module.css';
import { type LinkTarget, PageLink } from './page-link.tsx';
import { Heading, Row } from './section.tsx';

interface CardsProps extends ComponentProps<'ul'> {
  /** The largest number of columns. A narrow page has fewer. */
  readonly columns?: 1 | 2 | 3 | 4;
  /** Where the pictures stand. `small` ones are above the text, but beside it on a phone. A `slide` has a screen's proportions. */
  readonly pictures?: 'above' | 'small' | 'beside' | 'slide';
}

export function Cards({ columns = 3, pictures = 'above', className = '', ...rest }: CardsProps): ReactNode {
  return (
    <ul className={`${styles.cards} ${className}`} style={{ '--columns': columns } as CSSProperties} data-pictures={pictures} {...rest} />
  );
}

interface CardProps extends LinkTarget, Omit<ComponentProps<'li'>, 'title'> {
  readonly title: ReactNode;
  /** Stands above the title, and says what kind of thing this is. */
  readonly label?: string | undefined;
  readonly picture?: ReactNode;
  readonly text?: ReactNode;
  /** The last row has the buttons, then a detail such as a duration, and at its end a mark of progress. */
  readonly actions?: ReactNode;
  readonly meta?: ReactNode;
  readonly mark?: ReactNode;
  readonly isCurrent?: boolean;
}

export function Card(props: CardProps): ReactNode {
  const { title, label, picture, text, actions, meta, mark, isCurrent, to, href, onOpen, className = '', children, ...rest } = props;
  const id = useId();
  const hasTarget = (to ?? href ?? onOpen) !== undefined;
  return (
    <li className={`${styles.card} ${className}`} data-current={isCurrent} {...rest}>
      {picture && <div className={styles.picture}>{picture}</div>}
      <div className={styles.body}>
        {label !== undefined && <p className={styles.label}>{label}</p>}
        <Heading className={styles.title}>
          {hasTarget ? (
            <PageLink
              className={styles.link}
              to={to}
              href={href}
              onOpen={onOpen}
              aria-current={isCurrent}
              aria-describedby={`${id}-text ${id}-foot`}
            >
              {title}
            </PageLink>
          ) : (
            title
          )}
        </Heading>
        {text && (
          <p id={`${id}-text`} className={styles.text}>
            {text}
          </p>
        )}
        {children}
        <Row id={`${id}-foot`} className={styles.foot}>
          {actions && <Row className={styles.actions}>{actions}</Row>}
          {meta && <span className={styles.meta}>{meta}</span>}
          {mark}
        </Row>
      </div>
    </li>
  );
}
