/** Erases the course's progress, which can be undone until the page is closed. */

import type { ReactNode } from 'react';
import { create } from 'zustand';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { useWords } from '../../feature-text.ts';
import { restoreProgress } from '../../state/stored-progress.ts';
import { forgetProgress, hasProgress, type Progress, useProgress } from '../lesson/progress/progress.ts';

const useErased = create<{ readonly erased: Progress | undefined }>(() => ({ erased: undefined }));

export function ResetProgress(): ReactNode {
  const { course: words, storedWork } = useWords(COURSE_WORDS);
  const progress = useProgress();
  const { erased } = useErased();
  const reset = (): void => {
    useErased.setState({ erased: { ...erased, ...progress } });
    forgetProgress();
  };
  const undo = (): void => {
    restoreProgress(erased ?? {});
    useErased.setState({ erased: undefined });
  };
  if (erased === undefined && !hasProgress(progress)) return null;
  const [label, action] = erased === undefined ? [words.forget, reset] : [storedWork.editing.undelete, undo];
  return (
    <>
      {/* One button keeps the focus, and ignores the second click of a double click. */}
      <Button onClick={({ detail }) => detail < 2 && action()}>{label}</Button>
      {erased !== undefined && hasProgress(progress) && <Button onClick={reset}>{words.forget}</Button>}
      <p role="status">{erased !== undefined && `${words.forgotten} ${storedWork.editing.undeleteUntil}`}</p>
    </>
  );
}
