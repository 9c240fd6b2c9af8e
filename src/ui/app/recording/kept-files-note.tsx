/** Tells the user which copies of opened files this browser keeps. */
import { type ReactNode, useEffect, useState } from 'react';
import { countKeptFiles, deleteKeptFiles, KEPT_FILES_LIMITS } from '#page/kept-files.ts';
import { Button } from '../../controls/button.tsx';
import { useWords } from '../../feature-text.ts';
import { KEPT_FILES_WORDS } from './text/index.ts';

const MEBIBYTES = KEPT_FILES_LIMITS.bytes / 1_048_576;

interface NoteProps {
  readonly className: string | undefined;
}

export function KeptFilesNote({ className }: NoteProps): ReactNode {
  const { keptFiles: words } = useWords(KEPT_FILES_WORDS);
  const [count, setCount] = useState(0);
  const [isDeleted, setDeleted] = useState(false);
  useEffect(() => void countKeptFiles().then(setCount), []);
  const remove = async (): Promise<void> => {
    await deleteKeptFiles();
    const left = await countKeptFiles();
    setCount(left);
    setDeleted(left === 0);
  };
  return (
    <p className={className}>
      {words.about(MEBIBYTES, KEPT_FILES_LIMITS.sets, KEPT_FILES_LIMITS.age / 3_600_000)}{' '}
      {count > 0 && <Button onClick={() => void remove()}>{words.remove}</Button>}
      <span aria-live="polite">{isDeleted && words.removed}</span>
    </p>
  );
}

export function NotKeptNote({ className }: NoteProps): ReactNode {
  const { keptFiles: words } = useWords(KEPT_FILES_WORDS);
  return <p className={className}>{words.notKept(MEBIBYTES)}</p>;
}
