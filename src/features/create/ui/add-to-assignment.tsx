/** Passes the open lesson to one of the author's assignments. With none yet, it starts the first. */
import { type ReactNode, useState } from 'react';
import { navigate } from '#page/route.ts';
import { newWorkId } from '#page/work/store.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import type { LessonOffer } from '#ui/feature.ts';
import { useWords } from '#ui/feature-text.ts';
import { Card, Cards } from '#ui/kit/pages.ts';
import { useAuthoredWork } from '#ui/kit/stored-work.ts';
import { CREATE_WORDS } from '../text/index.ts';

export function AddToAssignment({ lesson, disabled }: { readonly lesson: LessonOffer; readonly disabled: boolean }): ReactNode {
  const { create: words } = useWords(CREATE_WORDS);
  const work = useAuthoredWork();
  const assignments = work.filter(({ kind }) => kind === 'assignment');
  const [isChoosing, setChoosing] = useState(false);
  const addTo = (id: string): void => navigate({ screen: 'assignment', parameters: { id }, data: lesson });
  return (
    <>
      <Button disabled={disabled || work.length === 0} onClick={() => (assignments.length === 0 ? addTo(newWorkId()) : setChoosing(true))}>
        {words.toAssignment}
      </Button>
      {isChoosing && (
        <Dialog title={words.toAssignment} onClose={() => setChoosing(false)}>
          <Cards columns={1}>
            {[...assignments, { id: '', title: words.start.assignment.action, detail: '' }].map(({ id, title, detail }) => (
              <Card key={id} title={title} text={detail} onOpen={() => addTo(id || newWorkId())} />
            ))}
          </Cards>
        </Dialog>
      )}
    </>
  );
}
