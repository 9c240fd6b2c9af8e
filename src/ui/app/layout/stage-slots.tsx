/** The places in the stage's column that a screen beside the stage can fill. They must be siblings of its `ScreenAside`. */
import type { ComponentProps, ReactNode } from 'react';
import styles from './workspace.module.css';

/** On a phone, the screen's body then comes first, so that this follows it directly. */
export function AboveStage({ className = '', ...rest }: ComponentProps<'section'>): ReactNode {
  return <section className={`${styles.above} ${className}`} {...rest} />;
}

interface OverStageProps extends ComponentProps<'section'> {
  /** The content is not about the run, so the controls of playback and the commands go too. */
  readonly hidesPlayback?: boolean;
}

/** Takes the place of the stage and its caption, which stay mounted. */
export function OverStage({ className = '', hidesPlayback, ...rest }: OverStageProps): ReactNode {
  return <section className={`${styles.over} ${className}`} data-hides-playback={hidesPlayback} {...rest} />;
}
