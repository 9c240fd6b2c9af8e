/** A text field of the editor. It applies every valid input at once, and keeps what is typed until it loses the focus. */
import { type ComponentProps, useState } from 'react';

interface FieldProps extends Omit<ComponentProps<'input'>, 'value' | 'onChange'> {
  readonly value: string;
  /** Returns false if the text is refused. */
  readonly onText: (text: string) => boolean;
}

export function Field({ value, onText, ...rest }: FieldProps) {
  const [draft, setDraft] = useState<{ readonly text: string; readonly isValid: boolean }>();
  return (
    <input
      {...rest}
      type="text"
      autoComplete="off"
      spellCheck={false}
      value={draft?.text ?? value}
      aria-invalid={draft?.isValid === false}
      onChange={({ target }) => setDraft({ text: target.value, isValid: onText(target.value.normalize('NFKC').trim()) })}
      onFocus={({ target }) => target.select()}
      onBlur={() => setDraft(undefined)}
    />
  );
}
