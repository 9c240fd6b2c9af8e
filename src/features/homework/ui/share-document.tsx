/** An assignment or a result as a link and as a file. */

import { type ReactNode, useEffect, useState } from 'react';
import { pageAddress } from '#page/address.ts';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { DownloadHint, save } from '#ui/kit/files.ts';
import { copyText, LONG_LINK, LocalAddress } from '#ui/kit/links.ts';
import { documentFragment, fileName, type HomeworkDocument, isResult, resultFileName, writeDocument } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './homework.module.css';

interface ShareDocumentProps {
  readonly document: HomeworkDocument;
  /** Returns the document to hand over, which another tab may have changed a moment ago. */
  readonly readLatest?: () => HomeworkDocument;
  /** Called when the link or the file is taken. */
  readonly onShare?: () => void;
}

export function ShareDocument({ document, readLatest = () => document, onShare }: ShareDocumentProps): ReactNode {
  const { link: words, longLink } = useWords(HOMEWORK_WORDS).homework;
  const [made, setMade] = useState<{ readonly of: HomeworkDocument; readonly link: string; readonly isCopied?: boolean }>();
  useEffect(() => {
    let isCurrent = true;
    void documentFragment(document).then((fragment) => isCurrent && setMade({ of: document, link: pageAddress() + fragment }));
    return () => {
      isCurrent = false;
    };
  }, [document]);
  const { link: own = '', isCopied = undefined } = made?.of === document ? made : {};
  const link = linkForStudents(own, studentAddress.use());
  const copy = async (): Promise<void> => {
    onShare?.();
    const latest = readLatest();
    const latestLink = latest === document ? own : pageAddress() + (await documentFragment(latest));
    setMade({ of: latest, link: latestLink, isCopied: await copyText(linkForStudents(latestLink)) });
  };
  const download = (): void => {
    onShare?.();
    const name = isResult(document) ? resultFileName(document.student, document.title) : fileName([document.title, 'assignment'], 'json');
    save(name, writeDocument(readLatest()), 'application/json');
  };
  return (
    <>
      <div className={styles.row}>
        <input
          className={styles.grow}
          readOnly
          aria-label={words.label}
          value={link}
          onFocus={({ target }) => {
            onShare?.();
            readLatest();
            target.select();
          }}
        />
        <Button kind="strong" disabled={link === ''} onClick={() => void copy()}>
          {words.copy}
        </Button>
        <Button onClick={download}>{words.download}</Button>
      </div>
      <p role="status" className={styles.hint}>
        {isCopied !== undefined && (isCopied ? words.copied : words.byHand)} {link.length > LONG_LINK && longLink}
      </p>
      {!isResult(document) && <LocalAddress />}
      <DownloadHint />
    </>
  );
}
