/** A button that asks for files. */
import { type ReactNode, useRef } from 'react';
import { Button } from '../controls/button.tsx';

interface PickerProps {
  readonly label: string;
  readonly disabled?: boolean;
  readonly kind?: 'quiet' | 'strong' | 'link';
  readonly takes?: 'file' | 'files' | 'folder';
  readonly onPick: (files: readonly [File, ...File[]]) => unknown;
}

export function Picker({ label, disabled = false, kind = 'quiet', takes = 'file', onPick }: PickerProps): ReactNode {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button kind={kind} disabled={disabled} onClick={() => input.current?.click()}>
        {label}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        aria-label={label}
        multiple={takes === 'files'}
        {...(takes === 'folder' && { webkitdirectory: '' })}
        onChange={({ currentTarget }) => {
          const [file, ...others] = currentTarget.files ?? [];
          // The same file may be picked again.
          currentTarget.value = '';
          if (file !== undefined) onPick([file, ...others]);
        }}
      />
    </>
  );
}
