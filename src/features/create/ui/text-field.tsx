/** A labelled text field with a limit. */
import type { ClipboardEvent, ReactNode } from 'react';
import { useWords } from '#ui/feature-text.ts';
import { Field } from '#ui/kit/pages.ts';
import { CREATE_WORDS } from '../text/index.ts';

/** The height of a long field, in browsers that cannot fit it to its text. */
const ROWS = 5;

interface TextFieldProps {
  readonly className?: string | undefined;
  readonly label: string;
  readonly value: string;
  readonly max: number;
  readonly isLong?: boolean;
  readonly onChange: (value: string) => void;
  readonly onPaste?: (event: ClipboardEvent<HTMLInputElement | HTMLTextAreaElement>) => void;
}

/** The browser would cut pasted text silently, so a full field says that it is full. */
export function TextField({ className, label, value, max, isLong = false, onChange, onPaste }: TextFieldProps): ReactNode {
  const { form: words } = useWords(CREATE_WORDS).create;
  const Input = isLong ? 'textarea' : 'input';
  return (
    <Field className={className} label={label} hint={value.length >= max && <strong>{words.full(max)}</strong>}>
      <Input
        {...(isLong && { rows: ROWS })}
        value={value}
        maxLength={max}
        onPaste={onPaste}
        onChange={(event) => onChange(event.target.value)}
      />
    </Field>
  );
}
