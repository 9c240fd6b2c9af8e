/** Files that are let fall anywhere on the page. Fetched when the first is dragged over it. */
import { useEffect, useRef, useState } from 'react';
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { useWork } from '../export/work.ts';
import type { Feature } from '../feature.ts';
import { features } from '../installed-features.ts';
import { useSession, useText } from '../session-context.tsx';
import styles from './drop-zone.module.css';
import { dropped, hasFolder } from './dropped.ts';
import { type Fallen, takeDrop } from './early-drop.ts';
import { openFile } from './open-file.ts';

export function DropZone() {
  const session = useSession();
  const text = useText();
  const { share, screen } = text;
  const { said, say, run } = useWork();
  // What is over the page says so many times a second.
  const [over, setOver] = useState(false);
  const drop = (fallen: Promise<readonly File[]>) => {
    // A file may be gone, or belong to somebody else.
    const isUnreadable = () => say(text.exports.file.unreadable, true);
    void run(async (stop) => {
      const files = await fallen;
      const [file, ...others] = files;
      if (file === undefined || (await isForFeature(files))) return say('');
      if (others.length > 0) return say(share.files.one, true);
      return openFile(session, text, file, say, stop);
    }).catch(isUnreadable);
  };
  useDrops(setOver, drop);
  return (
    <>
      {over && (
        <div className={styles.over}>
          <p>{share.files.here}</p>
        </div>
      )}
      <div className={styles.said} role="status" data-bad={said?.bad} hidden={said === undefined || said.text === ''}>
        <p>{said?.text}</p>
        <Button kind="icon" label={screen.dismiss} onClick={() => say('')}>
          <Icon name="close" size={16} />
        </Button>
      </div>
    </>
  );
}

/** One of the features opens them. */
async function isForFeature(files: readonly File[]): Promise<boolean> {
  for (const { id, opensFiles } of features().list as readonly Feature[]) {
    if (opensFiles !== undefined && (await (await features().fetchScreen(id)).takeFiles?.(files))) return true;
  }
  return false;
}

/** Those in folders, too. */
async function filesOf(transfer: Fallen): Promise<readonly File[]> {
  return hasFolder(transfer) ? (await dropped(transfer)).map(({ blob }) => blob) : [...transfer.files];
}

/** What a panel or a dialog takes for itself comes here with its default prevented. */
function useDrops(setOver: (over: boolean) => void, drop: (files: Promise<readonly File[]>) => void): void {
  const latest = useRef(drop);
  latest.current = drop;
  useEffect(() => {
    const early = takeDrop();
    if (early !== undefined) latest.current(filesOf(early));
    const isOurs = (event: DragEvent) => !event.defaultPrevented && event.dataTransfer?.types.includes('Files') === true;
    const drag = (event: DragEvent) => {
      if (!isOurs(event)) return setOver(false);
      // Or the browser would leave the page for the file.
      event.preventDefault();
      setOver(document.querySelector('dialog[open]') === null);
    };
    const leave = ({ relatedTarget }: DragEvent) => {
      if (relatedTarget === null) setOver(false);
    };
    const end = (event: DragEvent) => {
      setOver(false);
      if (!isOurs(event)) return;
      event.preventDefault();
      if (event.dataTransfer !== null && document.querySelector('dialog[open]') === null) latest.current(filesOf(event.dataTransfer));
    };
    window.addEventListener('dragover', drag);
    window.addEventListener('dragleave', leave);
    window.addEventListener('drop', end);
    return () => {
      window.removeEventListener('dragover', drag);
      window.removeEventListener('dragleave', leave);
      window.removeEventListener('drop', end);
    };
  }, [setOver]);
}
