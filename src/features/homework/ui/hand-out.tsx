/** The buttons with which a lecturer tries the open assignment, and gives it to students. */
import { type ReactNode, useCallback, useEffect, useState } from 'react';
import { useRoute } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/kit/files.ts';
import { DocumentDialog } from '#ui/kit/links.ts';
import { Note } from '#ui/kit/pages.ts';
import { OutdatedCopies } from '#ui/kit/stored-work.ts';
import { type Assignment, documentFragment, fileName, writeDocument } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import { copiesIn } from './lesson-items.ts';
import { draftId, showView } from './route.ts';
import { useSharedDraft, useStoredHomework } from './state.ts';
import { homework } from './stored-homework.ts';
import { usePublished } from './use-versions.ts';

const closeDialog = (): void => useSharedDraft.setState(null, true);

export function HandOut(): ReactNode {
  const text = useWords(HOMEWORK_WORDS);
  const id = draftId(useRoute());
  const draft = useStoredHomework().draft(id);
  const published = usePublished(draft);
  const isSharing = useSharedDraft() === id;
  useEffect(() => closeDialog, []);
  const isEmpty = draft.items.length === 0;
  return (
    <>
      <Button type="submit" disabled={isEmpty} onClick={() => void showView('solve', draft, { id })}>
        {text.homework.compose.preview}
      </Button>
      <Button kind="strong" type="submit" disabled={isEmpty} aria-haspopup="dialog" onClick={() => useSharedDraft.setState(id, true)}>
        {text.screen.top.share}
      </Button>
      {isSharing && published !== undefined && <ShareAssignment published={published} />}
    </>
  );
}

/** The dialog copies the link at once, so the version with which it opens counts as handed out. */
function ShareAssignment({ published }: { readonly published: Assignment }): ReactNode {
  const { compose: words } = useWords(HOMEWORK_WORDS).homework;
  const [assignment] = useState(published);
  useEffect(() => homework.keepHandedOut(assignment), [assignment]);
  const makeFragment = useCallback(() => documentFragment(assignment), [assignment]);
  const saveFile = (): void => save(fileName([assignment.title, 'assignment'], 'json'), writeDocument(assignment), 'application/json');
  return (
    <DocumentDialog
      title={words.share}
      text={words.keep}
      fields={<OutdatedCopies copies={copiesIn(assignment)} />}
      makeFragment={makeFragment}
      onSave={saveFile}
      onClose={closeDialog}
    >
      <Note>{words.notSecure}</Note>
    </DocumentDialog>
  );
}
