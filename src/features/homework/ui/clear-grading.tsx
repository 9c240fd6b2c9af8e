/** Clears the files of a grading, and offers to restore them. */
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { deleteWork, useDeletions } from '#ui/kit/editing.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { gradings } from './stored-grading.ts';

export function ClearGrading({ fingerprint, hasFiles }: { readonly fingerprint: string; readonly hasFiles: boolean }): ReactNode {
  const { grade: words } = useWords(HOMEWORK_WORDS).homework;
  const name = `grading ${fingerprint}`;
  const cleared = useDeletions().findLast((deletion) => deletion.name === name);
  return (
    <>
      {cleared !== undefined && <Button onClick={cleared.undo}>{words.undoClear}</Button>}
      {hasFiles && <Button onClick={() => deleteWork(name, () => gradings.clear(fingerprint))}>{words.clear}</Button>}
    </>
  );
}
