/** Replaces an edited program with its original, and offers the edits back. */
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useText } from '#ui/session-context.tsx';
import { edit } from './workbench.ts';

/** The replaced texts, by their originals. They outlast the editor's own history, which ends when another program is selected. */
const replaced = new Map<string, string>();

interface StartOverProps {
  readonly label: string;
  readonly source: string;
  readonly original: string;
}

export function StartOver({ label, source, original }: StartOverProps): ReactNode {
  const { undelete } = useText().storedWork.editing;
  const edited = replaced.get(original);
  if (source === original)
    return (
      edited !== undefined && (
        <Button kind="link" onClick={() => edit(edited)}>
          {undelete}
        </Button>
      )
    );
  const startOver = (): void => {
    replaced.set(original, source);
    edit(original);
  };
  return (
    <Button kind="link" onClick={startOver}>
      {label}
    </Button>
  );
}
