/** A native form control under its label. */
import { cloneElement, type HTMLAttributes, type ReactElement, type ReactNode, useId } from 'react';
import styles from './field.module.css';
import { Note } from './section.tsx';

interface FieldProps {
  readonly label: ReactNode;
  readonly hint?: ReactNode;
  readonly className?: string | undefined;
  /** One `input`, `select` or `textarea`. */
  readonly children: ReactElement<HTMLAttributes<HTMLElement>>;
}

export function Field({ label, hint, className = '', children }: FieldProps): ReactNode {
  const id = useId();
  return (
    <div className={`${styles.field} ${className}`}>
      <label htmlFor={id}>{label}</label>
      {cloneElement(children, hint ? { id, 'aria-describedby': `${id}-hint` } : { id })}
      {hint && <Note id={`${id}-hint`}>{hint}</Note>}
    </div>
  );
}
