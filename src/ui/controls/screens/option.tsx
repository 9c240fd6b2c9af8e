/** A checkbox with its label, and a hint below them. */
import { type ReactNode, useId } from 'react';
import styles from './option.module.css';

interface OptionProps {
  readonly label: string;
  readonly hint: string;
  readonly value: boolean;
  readonly disabled?: boolean;
  readonly onChange: (value: boolean) => void;
}

export function Option({ label, hint, value, disabled = false, onChange }: OptionProps): ReactNode {
  const id = useId();
  return (
    <div className={styles.option}>
      <input
        id={id}
        type="checkbox"
        aria-describedby={`${id}-hint`}
        checked={value}
        disabled={disabled}
        onChange={(event) => onChange(event.target.checked)}
      />
      <label htmlFor={id}>{label}</label>
      <small id={`${id}-hint`}>{hint}</small>
    </div>
  );
}
