/** The Share dialog's frame: a link with its button and its QR code. Runs, lessons, lectures and assignments all use it. */
import { type ReactNode, useEffect, useRef } from 'react';
import { Button } from '../../controls/button.tsx';
import { Dialog } from '../../controls/dialog.tsx';
import { useText } from '../../session-context.tsx';
import { copyText } from './copy.ts';
import { QrCode } from './lazy-qr.ts';
import { LocalAddress } from './local-address.tsx';
import { LONG_LINK, QR_LIMIT } from './moment.ts';
import styles from './share.module.css';

export type CopyOutcome = 'copied' | 'by-hand';

interface LinkDialogProps {
  readonly title: string;
  /** They stand beside the title. */
  readonly tools?: ReactNode;
  /** Says what the link opens. */
  readonly text: ReactNode;
  /** The choices that stand above the link. */
  readonly fields?: ReactNode;
  /** Empty until the link is known. */
  readonly link: string;
  readonly outcome: CopyOutcome | null;
  readonly onCopy: (outcome: CopyOutcome) => void;
  readonly onClose: () => void;
  /** The options and warnings that stand above the QR code. */
  readonly notes: ReactNode;
  /** A sentence that says what to do if the link is too long for a QR code. */
  readonly withoutCode?: string | undefined;
  readonly children?: ReactNode;
}

export function LinkDialog({
  title,
  tools,
  text,
  fields,
  link,
  outcome,
  onCopy,
  onClose,
  notes,
  withoutCode,
  children,
}: LinkDialogProps): ReactNode {
  const { share } = useText();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);
  // The field gets the focus while it is still empty.
  useEffect(() => {
    if (link !== '' && document.activeElement === field.current) field.current?.select();
  }, [link]);
  const copy = async (): Promise<void> => {
    const isCopied = await copyText(link);
    onCopy(isCopied ? 'copied' : 'by-hand');
    if (!isCopied) field.current?.focus();
  };
  return (
    <Dialog title={title} tools={tools} onClose={onClose} className={styles.share}>
      <p className={styles.muted}>{text}</p>
      {fields}
      <div className={styles.linkRow}>
        <input
          ref={field}
          className={styles.link}
          readOnly
          value={link}
          aria-label={share.link}
          onFocus={({ target }) => target.select()}
        />
        <Button kind="strong" onClick={() => void copy()}>
          {share.copy}
        </Button>
      </div>
      <p className={styles.said} role="status" data-said={outcome}>
        {outcome === 'copied' && share.copied}
        {outcome === 'by-hand' && share.copyByHand}
      </p>
      {notes}
      <LocalAddress />
      {/* A long link has no QR code, and the notes already say that it is long. */}
      {link.length <= (withoutCode === undefined ? LONG_LINK : QR_LIMIT) && (
        <div className={styles.qrBox}>{link !== '' && <QrCode text={link} />}</div>
      )}
      {withoutCode !== undefined && link.length > QR_LIMIT && <p className={styles.muted}>{withoutCode}</p>}
      {children}
    </Dialog>
  );
}
