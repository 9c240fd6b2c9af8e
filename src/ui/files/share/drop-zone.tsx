/** Files that are let fall anywhere on the page. Fetched when the first is dragged over it. */

import { useEffect, useRef, useState } from 'react';
import { type Source, sourcesOfDrop } from '#input';
import { onRouteChange } from '#page/route.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { UpdateOffer } from '../../controls/notices/update-offer.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { useWork } from '../work.ts';
import styles from './drop-zone.module.css';
import { takeDrop } from './early-drop.ts';
import { openSources } from './open-file.ts';

export function DropZone() {
  const session = useSession();
  const text = useText();
  const { share, screen } = text;
  const { said, busy, say, run, stop } = useWork();
  // What is over the page says so many times a second.
  const [over, setOver] = useState(false);
  const drop = (sources: Promise<readonly Source[]>) => void run((signal) => openSources(session, text, sources, say, signal));
  const dismiss = () => {
    stop();
    say('');
  };
  useDrops(setOver, drop);
  // The outcome belongs to the screen that the file opened.
  useEffect(() => {
    if (busy) return undefined;
    return onRouteChange((route, previous) => route.screen !== previous.screen && say(''));
  }, [busy, say]);
  return (
    <>
      {over && (
        <div className={styles.over}>
          <p>{share.files.here}</p>
        </div>
      )}
      <div className={styles.said} role="status" data-paper="no" data-bad={said?.bad} hidden={said === undefined || said.text === ''}>
        <p>
          {said?.text}
          {said?.offersUpdate && <UpdateOffer />}
        </p>
        <Button kind="icon" label={screen.dismiss} onClick={dismiss}>
          <Icon name="close" size={16} />
        </Button>
      </div>
    </>
  );
}

/** What a panel or a dialog takes for itself comes here with its default prevented. */
function useDrops(setOver: (over: boolean) => void, drop: (sources: Promise<readonly Source[]>) => void): void {
  const latest = useRef(drop);
  latest.current = drop;
  useEffect(() => {
    const early = takeDrop();
    if (early !== undefined) latest.current(sourcesOfDrop(early));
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
      if (event.dataTransfer !== null && document.querySelector('dialog[open]') === null) latest.current(sourcesOfDrop(event.dataTransfer));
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
