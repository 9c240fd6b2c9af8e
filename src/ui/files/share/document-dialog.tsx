/** Shares a document that is not a run, such as a lecture or an assignment, as a link or as a file. */
import { type ReactNode, useEffect, useState } from 'react';
import { pageAddress } from '#page/address.ts';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { Button } from '../../controls/button.tsx';
import { useText } from '../../session-context.tsx';
import { DownloadHint } from '../download-hint.tsx';
import { copyText } from './copy.ts';
import { type CopyOutcome, LinkDialog } from './link-dialog.tsx';
import { LONG_LINK } from './moment.ts';
import styles from './share.module.css';

interface DocumentDialogProps {
  readonly title: string;
  readonly text: string;
  /** The choices that stand above the link. */
  readonly fields?: ReactNode;
  /** Returns the fragment of the link. The link is made and copied again whenever this function changes. */
  readonly makeFragment: () => Promise<string>;
  /** A sentence that says what to do if the link is too long for a QR code. */
  readonly withoutCode?: string;
  readonly onSave: () => void;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}

export function DocumentDialog({ makeFragment, onSave, ...rest }: DocumentDialogProps): ReactNode {
  const { share, screen } = useText();
  const published = studentAddress.use();
  const [link, setLink] = useState('');
  const [outcome, setOutcome] = useState<CopyOutcome | null>(null);
  useEffect(() => {
    let isCurrent = true;
    const pending = makeFragment().then((fragment) => linkForStudents(pageAddress() + fragment, published));
    void pending.then((address) => isCurrent && setLink(address));
    void copyText(pending).then((isCopied) => isCurrent && setOutcome(isCopied ? 'copied' : 'by-hand'));
    return () => {
      isCurrent = false;
    };
  }, [makeFragment, published]);
  const notes = (
    <>
      <div className={styles.linkRow}>
        <Button onClick={onSave}>{share.file}</Button>
        {link.length > LONG_LINK && <p className={styles.muted}>{screen.sentences([share.long, share.sendFile])}</p>}
      </div>
      <DownloadHint />
    </>
  );
  return <LinkDialog link={link} outcome={outcome} onCopy={setOutcome} notes={notes} {...rest} />;
}
