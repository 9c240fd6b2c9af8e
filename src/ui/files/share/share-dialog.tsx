/** All ways to give this very moment to somebody else. */

import { useEffect, useRef, useState } from 'react';
import { FRAGMENT_LIMIT } from '#scenario';
import { Button } from '../../controls/button.tsx';
import { Dialog } from '../../controls/dialog.tsx';
import { save } from '../../pictures/save.ts';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { DownloadHint } from '../download-hint.tsx';
import { copyText } from './copy.ts';
import { EmbedCode } from './embed-code.tsx';
import { QrCode } from './lazy-qr.ts';
import { LocalAddress } from './local-address.tsx';
import { isTooLong, LONG_LINK } from './moment.ts';
import styles from './share.module.css';
import { useMoment } from './use-moment.tsx';

interface ShareProps {
  readonly onClose: () => void;
  /** `embed` opens the dialog at the embed code. */
  readonly part: string | undefined;
}

export function ShareDialog({ onClose, part }: ShareProps) {
  const { share, screen } = useText();
  const session = useSession();
  // The link is that of one step. A command that was still pending may start playback after the dialog has opened.
  const isMoving = useSessionState(({ playing, lookingFor }) => playing || lookingFor !== null);
  useEffect(() => {
    if (isMoving) session.pause();
  }, [session, isMoving]);
  const [showsEmbed, setShowsEmbed] = useState(part === 'embed');
  const { link, lesson, said, say, options, privateOptions } = useMoment();
  const heading = lesson === null ? share : lesson.kind === 'challenges' ? share.challenge : share.lesson;
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);
  // The field gets the focus while it is still empty.
  useEffect(() => {
    if (link !== '' && document.activeElement === field.current) field.current?.select();
  }, [link]);
  const copy = async () => {
    setShowsEmbed(false);
    const isCopied = await copyText(link);
    say(isCopied ? 'copied' : 'by-hand');
    if (!isCopied) field.current?.focus();
  };
  return (
    <Dialog title={heading.title} onClose={onClose} className={styles.share}>
      <p className={styles.muted}>{heading.text}</p>
      <div className={styles.linkRow}>
        <input
          ref={field}
          className={styles.link}
          readOnly
          value={link}
          aria-label={share.link}
          onFocus={(event) => event.target.select()}
        />
        <Button kind="strong" onClick={() => void copy()}>
          {share.copy}
        </Button>
      </div>
      {privateOptions}
      <p className={styles.said} role="status" data-said={said}>
        {!showsEmbed && said === 'copied' && share.copied}
        {!showsEmbed && said === 'by-hand' && share.copyByHand}
      </p>
      {link.length > LONG_LINK && (
        <div className={styles.linkRow}>
          <p className={styles.muted}>
            {isTooLong(link) ? share.tooLong(link.length, FRAGMENT_LIMIT) : screen.sentences([share.long, share.sendFile])}
          </p>
          {!isTooLong(link) && <SaveFile link={link} />}
        </div>
      )}
      <div className={styles.qrBox}>{link !== '' && <QrCode text={link} />}</div>
      <LocalAddress />
      <details className={styles.more} open={part === 'embed'}>
        <summary>{share.more}</summary>
        <div>
          {options}
          <div className={styles.ways}>
            {'share' in navigator && <Button onClick={() => void send(link)}>{share.send}</Button>}
            <SaveFile link={link} />
            <Button aria-expanded={showsEmbed} onClick={() => setShowsEmbed(!showsEmbed)}>
              {share.embed}
            </Button>
          </div>
          <DownloadHint />
          {showsEmbed && <EmbedCode link={link} />}
        </div>
      </details>
    </Dialog>
  );
}

/** The browser's own sheet; a person may think better of it. */
async function send(url: string): Promise<void> {
  await navigator.share({ url }).catch(() => undefined);
}

function SaveFile({ link }: { readonly link: string }) {
  const { share } = useText();
  const name = useSessionState((state) => state.name);
  const step = useSessionState((state) => state.cursor);
  const download = () => save(share.fileName(name.replaceAll(/[^\w-]+/g, '-') || 'run', step), `${link}\n`);
  return (
    <Button disabled={link === ''} onClick={download}>
      {share.file}
    </Button>
  );
}
