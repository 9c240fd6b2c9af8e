/** A labelled text field with a limit. */
import { type ClipboardEvent, type ReactNode, useId } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { CREATE_WORDS } from '../text/index.ts';
import styles from './create.module.css';

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly max: number;
  readonly isLong?: boolean;
  readonly onChange: (value: string) => void;
  readonly onPaste?: (event: ClipboardEvent<HTMLInputElement | HTMLTextAreaElement>) => void;
}

/** The browser would cut pasted text silently, so a full field says that it is full. */
export function Field({ label, value, max, isLong = false, onChange, onPaste }: FieldProps): ReactNode {
  const { form: words } = useWords(CREATE_WORDS).create;
  const id = useId();
  const Input = isLong ? 'textarea' : 'input';
  return (
    <div className={styles.field}>
      <label htmlFor={id}>{label}</label>
      <Input id={id} value={value} maxLength={max} onPaste={onPaste} onChange={(event) => onChange(event.target.value)} />
      {value.length >= max && <span className={styles.error}>{words.full(max)}</span>}
    </div>
  );
}
