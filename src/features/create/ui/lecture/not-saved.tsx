/** Says that the browser has refused to store a lecture, and offers its file. Unlike a shared file, that file has the speaker notes. */
import type { ReactNode } from 'react';
import { useWorkStore } from '#page/work/store.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Alert } from '#ui/kit/pages.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import { LECTURE } from './lecture.ts';
import { saveLectureFile } from './lecture-sharing.tsx';

/** Renders nothing while the lecture under `workKey` is saved. */
export function LectureNotSaved({ workKey }: { readonly workKey: string }): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const store = useWorkStore();
  const lecture = store.read(LECTURE, workKey);
  if (lecture === undefined || !store.unsavedKeys().includes(workKey)) return null;
  return (
    <Alert>
      {words.notSaved} <Button onClick={() => saveLectureFile(lecture, lecture.title || words.untitled)}>{words.downloadWhole}</Button>
    </Alert>
  );
}
