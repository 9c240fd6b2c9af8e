/** The buttons of the kit. */
import type { ComponentProps, ReactNode } from 'react';
import styles from './button.module.css';

interface ButtonProps extends ComponentProps<'button'> {
  /**
   * `quiet` has a border, `plain` has none, and `strong` is the main action. `icon` is a plain button that shows only an icon.
   * `link` is a plain button in the colour of links, for a secondary action on a page.
   */
  readonly kind?: 'quiet' | 'plain' | 'link' | 'strong' | 'icon';
  /** The accessible name and tooltip, where the content does not give them. */
  readonly label?: string | undefined;
}

export function Button({ kind = 'quiet', label, className = '', ...rest }: ButtonProps): ReactNode {
  return <button type="button" className={`${styles.button} ${className}`} data-kind={kind} aria-label={label} title={label} {...rest} />;
}

/** A button inside a sentence, which looks like a link. */
export function TextButton({ className = '', ...rest }: ComponentProps<'button'>): ReactNode {
  return <button type="button" className={`${styles.text} ${className}`} {...rest} />;
}
