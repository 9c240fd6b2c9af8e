/** The ways to hand on a lecture: presenting it, its handout, its file and its link. */
import { type ReactNode, useCallback, useState } from 'react';
import { hrefOf, navigate } from '#page/route.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/kit/files.ts';
import { DocumentDialog } from '#ui/kit/links.ts';
import { fileStem } from '#view/export';
import { CREATE_WORDS } from '../../text/index.ts';
import { type Lecture, packLecture, writeLectureFile } from './lecture.ts';
import type { LectureDeck } from './lecture-parts.ts';

interface LectureActionsProps {
  readonly lecture: Lecture;
  readonly deck: LectureDeck;
  /** False while a part is missing or has an error. */
  readonly isReady: boolean;
}

export function LectureActions({ lecture, deck, isReady }: LectureActionsProps): ReactNode {
  const { create, screen, share } = useWords(CREATE_WORDS);
  const { lecture: words } = create;
  const [isSharing, setSharing] = useState(false);
  const { unit } = deck.parameters;
  const makeFragment = useCallback(
    async () => hrefOf({ screen: 'lecture', parameters: unit === undefined ? { lecture: await packLecture(lecture) } : { unit } }),
    [lecture, unit],
  );
  const saveFile = (): void => save(`${fileStem(deck.title)}.lecture.json`, writeLectureFile(lecture), 'application/json');
  return (
    <>
      <Button disabled={!isReady} onClick={() => navigate({ screen: 'lecture', parameters: { ...deck.parameters, show: 'handout' } })}>
        {words.handout.title}
      </Button>
      {isReady ? (
        <Button aria-haspopup="dialog" onClick={() => setSharing(true)}>
          {screen.top.share}
        </Button>
      ) : (
        <Button onClick={saveFile}>{share.file}</Button>
      )}
      <Button kind="strong" disabled={!isReady} onClick={() => deck.present(0)}>
        {words.present}
      </Button>
      {isSharing && (
        <DocumentDialog
          title={words.share}
          text={unit === undefined ? words.linkAbout : words.unitLinkAbout}
          makeFragment={makeFragment}
          onSave={saveFile}
          onClose={() => setSharing(false)}
        />
      )}
    </>
  );
}
