/** The places in the stage's column that a screen beside the stage can fill. They must be siblings of its `ScreenAside`. */
import type { ComponentProps, ReactNode } from 'react';
import styles from './workspace.module.css';

/** On a phone, the screen's body then comes first, so that this follows it directly. */
export function AboveStage({ className = '', ...rest }: ComponentProps<'section'>): ReactNode {
  return <section className={`${styles.above} ${className}`} {...rest} />;
}

/** Takes the place of the stage and its caption, which keep their sizes. */
export function OverStage({ className = '', ...rest }: ComponentProps<'section'>): ReactNode {
  return <section className={`${styles.over} ${className}`} {...rest} />;
}
