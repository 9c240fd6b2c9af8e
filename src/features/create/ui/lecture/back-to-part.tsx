/** In the lesson editor, leads back to the lecture that is being edited, and says so if that lecture lacks the latest text. */

import type { ReactNode } from 'react';
import { useRoute } from '#page/route.ts';
import { useWorkStore } from '#page/work/store.ts';
import { useWords } from '#ui/feature-text.ts';
import { Alert, Crumbs } from '#ui/kit/pages.ts';
import { OutdatedCopies } from '#ui/kit/stored-work.ts';
import { CREATE_WORDS } from '../../text/index.ts';
import { editedPart } from './edited-part.ts';
import { LectureNotSaved } from './not-saved.tsx';

export function BackToPart(): ReactNode {
  const { create, present } = useWords(CREATE_WORDS);
  const { lecture: words } = create;
  useWorkStore();
  const { parameters } = useRoute();
  if (parameters.for === undefined) return null;
  const edited = editedPart(parameters);
  if (edited === undefined) return <Alert>{words.partGone}</Alert>;
  const { key, lecture, index, part } = edited;
  const to = { screen: 'lecture', parameters: { id: parameters.for }, data: { expanded: index + 1 } };
  return (
    <>
      <Crumbs parents={[{ title: lecture.title || words.untitled, to }]}>{present.part(index + 1, lecture.parts.length)}</Crumbs>
      <OutdatedCopies copies={[{ source: part.source, draft: part.id }]} />
      <LectureNotSaved workKey={key} />
    </>
  );
}
