/** A student's result as a file and as a link. */

import { type ReactNode, useEffect, useState } from 'react';
import { pageAddress } from '#page/address.ts';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { DownloadHint, save } from '#ui/kit/files.ts';
import { copyText, LONG_LINK } from '#ui/kit/links.ts';
import { Note, Row } from '#ui/kit/pages.ts';
import { documentFragment, type Result, resultFileName, writeDocument } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './homework.module.css';

interface ShareResultProps {
  readonly document: Result;
  /** Returns the document to hand over, which another tab may have changed a moment ago. */
  readonly readLatest: () => Result;
}

export function ShareResult({ document, readLatest }: ShareResultProps): ReactNode {
  const { link: words, longLink, downloaded } = useWords(HOMEWORK_WORDS).homework;
  const [made, setMade] = useState<{ readonly of: Result; readonly link: string; readonly isCopied?: boolean }>();
  const [savedAs, setSavedAs] = useState<string>();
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
    const latest = readLatest();
    const latestLink = latest === document ? own : pageAddress() + (await documentFragment(latest));
    setMade({ of: latest, link: latestLink, isCopied: await copyText(linkForStudents(latestLink)) });
  };
  const download = (): void => {
    const name = resultFileName(document.student, document.title);
    save(name, writeDocument(readLatest()), 'application/json');
    setSavedAs(name);
  };
  return (
    <>
      <Row>
        <Button kind="strong" onClick={download}>
          {words.download}
        </Button>
        <Button disabled={link === ''} onClick={() => void copy()}>
          {words.copy}
        </Button>
        <input
          className={styles.grow}
          readOnly
          aria-label={words.label}
          value={link}
          onFocus={({ target }) => {
            readLatest();
            target.select();
          }}
        />
      </Row>
      <Note role="status">
        {savedAs !== undefined && <strong>{downloaded(savedAs)} </strong>}
        {isCopied !== undefined && (isCopied ? words.copied : words.byHand)}
        {link.length > LONG_LINK && ` ${longLink}`}
      </Note>
      <DownloadHint />
    </>
  );
}
