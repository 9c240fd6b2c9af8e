/** A titled section of a page, and the small blocks that go into one. */
import { type ComponentProps, createContext, type ReactNode, useContext } from 'react';
import styles from './section.module.css';

export const HeadingLevel = createContext(2);

/** A heading one level below the surrounding section's, or below the page's title. */
export function Heading(props: ComponentProps<'h2'>): ReactNode {
  const Element = `h${useContext(HeadingLevel)}` as 'h2';
  return <Element {...props} />;
}

interface SectionProps extends ComponentProps<'section'> {
  readonly title: string;
  /** A short sentence beside the title. */
  readonly note?: ReactNode;
  readonly actions?: ReactNode;
}

export function Section({ title, note, actions, className = '', children, ...rest }: SectionProps): ReactNode {
  const level = useContext(HeadingLevel);
  return (
    <section className={`${styles.section} ${className}`} aria-label={title} {...rest}>
      <div className={styles.head}>
        <Heading>{title}</Heading>
        {note && <Note>{note}</Note>}
        {actions && <Row className={styles.actions}>{actions}</Row>}
      </div>
      <HeadingLevel value={level + 1}>{children}</HeadingLevel>
    </section>
  );
}

/** A grey panel, for a form or for the situation of an exercise. */
export function Box({ className = '', ...rest }: ComponentProps<'div'>): ReactNode {
  return <div className={`${styles.box} ${className}`} {...rest} />;
}

/** Controls side by side. They wrap where there is no room. */
export function Row({ className = '', ...rest }: ComponentProps<'div'>): ReactNode {
  return <div className={`${styles.row} ${className}`} {...rest} />;
}

/** A secondary sentence, such as a hint or a limit. */
export function Note({ className = '', ...rest }: ComponentProps<'p'>): ReactNode {
  return <p className={`${styles.note} ${className}`} {...rest} />;
}

/** An error, which a screen reader announces when it appears. */
export function Alert({ className = '', ...rest }: ComponentProps<'p'>): ReactNode {
  return <p role="alert" className={`${styles.alert} ${className}`} {...rest} />;
}
