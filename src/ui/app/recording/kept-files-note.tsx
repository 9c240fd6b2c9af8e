/** Tells the user which copies of opened files this browser keeps. */
import { type ReactNode, useEffect, useState } from 'react';
import { countKeptFiles, deleteKeptFiles, KEPT_FILES_LIMITS } from '#page/kept-files.ts';
import { TextButton } from '../../controls/button.tsx';
import { Note } from '../../controls/screens/section.tsx';
import { useWords } from '../../feature-text.ts';
import { KEPT_FILES_WORDS } from './text/index.ts';

const MEBIBYTES = KEPT_FILES_LIMITS.bytes / 1_048_576;

/** The note of a drop zone. */
export function KeptFilesNote(): ReactNode {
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
    <>
      <strong>{words.privacy}</strong> {words.about(MEBIBYTES, KEPT_FILES_LIMITS.sets, KEPT_FILES_LIMITS.age / 3_600_000)}{' '}
      {count > 0 && <TextButton onClick={() => void remove()}>{words.remove}</TextButton>}
      <span aria-live="polite">{isDeleted && words.removed}</span>
    </>
  );
}

export function NotKeptNote(): ReactNode {
  const { keptFiles: words } = useWords(KEPT_FILES_WORDS);
  return <Note>{words.notKept(MEBIBYTES)}</Note>;
}
