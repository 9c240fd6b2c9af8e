/** The ways to hand on a lecture: presenting it, its handout, its file and its link. */
import { type ReactNode, useEffect, useState } from 'react';
import { pageAddress } from '#page/address.ts';
import { hrefOf, navigate } from '#page/route.ts';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/kit/files.ts';
import { copyText, LocalAddress, LongLinkWarning } from '#ui/kit/links.ts';
import { fileStem } from '#view/export';
import { CREATE_WORDS } from '../../text/index.ts';
import styles from '../create.module.css';
import { type Lecture, packLecture, writeLectureFile } from './lecture.ts';
import type { LectureDeck } from './lecture-parts.ts';

interface LectureActionsProps {
  readonly lecture: Lecture;
  readonly deck: LectureDeck;
  /** False while a part is missing or has an error. */
  readonly isReady: boolean;
}

export function LectureActions({ lecture, deck, isReady }: LectureActionsProps): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  return (
    <>
      <Button kind="strong" disabled={!isReady} onClick={() => deck.present(0)}>
        {words.present}
      </Button>
      <Button disabled={!isReady} onClick={() => navigate({ screen: 'lecture', parameters: { ...deck.parameters, show: 'handout' } })}>
        {words.handout.title}
      </Button>
      <Button onClick={() => save(`${fileStem(deck.title)}.lecture.json`, writeLectureFile(lecture), 'application/json')}>
        {words.download}
      </Button>
    </>
  );
}

export function LectureLink({ lecture }: { readonly lecture: Lecture }): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const content = JSON.stringify(lecture);
  const [made, setMade] = useState<{ readonly content: string; readonly link: string; readonly isCopied?: boolean }>();
  useEffect(() => {
    let isWanted = true;
    void packLecture(JSON.parse(content)).then(
      (payload) => isWanted && setMade({ content, link: pageAddress() + hrefOf({ screen: 'lecture', parameters: { lecture: payload } }) }),
    );
    return () => {
      isWanted = false;
    };
  }, [content]);
  const current = made?.content === content ? made : undefined;
  const link = linkForStudents(current?.link ?? '', studentAddress.use());
  return (
    <>
      <div className={styles.row}>
        <label className={`${styles.field} ${styles.grow}`}>
          {words.link}
          <input readOnly value={link} onFocus={({ target }) => target.select()} />
        </label>
        <Button
          disabled={current === undefined}
          onClick={() => void copyText(link).then((isCopied) => current && setMade({ ...current, isCopied }))}
        >
          {words.copy}
        </Button>
      </div>
      <p role="status" className={styles.muted}>
        {current?.isCopied !== undefined && (current.isCopied ? words.copied : words.byHand)} {words.linkAbout}
        <LongLinkWarning link={link} />
      </p>
      <LocalAddress />
    </>
  );
}
