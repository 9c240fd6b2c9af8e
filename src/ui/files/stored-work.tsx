/** Says that a browser may delete stored work, offers to download and restore all of it, and reports conflicts with other tabs. */

import type { ReactNode } from 'react';
import { BACKUP_BYTES, writeBackup } from '#page/work/backup.ts';
import { useWorkStore } from '#page/work/store.ts';
import { EXPORT_WORDS } from '#view/text';
import { Button } from '../controls/button.tsx';
import { UpdateOffer } from '../controls/notices/update-offer.tsx';
import { useWords } from '../feature-text.ts';
import { save } from '../pictures/save.ts';
import { DownloadHint, savedText } from './download-hint.tsx';
import styles from './files.module.css';
import { Picker } from './picker.tsx';
import { withOneFile } from './read-file.ts';
import { loadWorkKinds, restoreWork } from './restore-work.ts';
import { useWork } from './work.ts';

export function StoredWork(): ReactNode {
  const text = useWords(EXPORT_WORDS);
  const { storedWork: words } = text;
  const store = useWorkStore();
  const { said: outcome, say, run } = useWork();
  const download = async (): Promise<void> => {
    const name = `flotilla-work-${new Date().toLocaleDateString('sv')}.json`;
    const kinds = await loadWorkKinds();
    const whole = writeBackup(store, kinds);
    const isTooLarge = new Blob([whole]).size > BACKUP_BYTES;
    save(name, isTooLarge ? writeBackup(store, kinds, true) : whole, 'application/json');
    say(text.screen.sentences([savedText(text.exports.file, name), ...(isTooLarge ? [words.lacksGrading] : [])]), isTooLarge);
  };
  const restore = (picked: File): Promise<void> => run(() => withOneFile(text, picked, say, (file) => restoreWork(file, text, say)));
  return (
    <div className={styles.storedWork} data-paper="no">
      {store.isBlockedByLaterVersion() && (
        <p role="alert">
          {words.laterVersion} <Button onClick={() => void run(download)}>{words.download}</Button>
          <UpdateOffer />
        </p>
      )}
      {store.hasMadeCopy() && (
        <p role="alert">
          {words.conflict} <Button onClick={() => store.acknowledgeCopy()}>{words.dismiss}</Button>
        </p>
      )}
      <details>
        <summary>{words.summary}</summary>
        <p>{text.screen.sentences([words.about, words.lacks])}</p>
        <div className={styles.row}>
          <Button onClick={() => void run(download)}>{words.download}</Button>
          <Picker label={words.restore} onPick={([file]) => restore(file)} />
        </div>
        <p aria-live="polite" data-bad={outcome?.bad}>
          {outcome?.text}
          {outcome?.offersUpdate && <UpdateOffer />}
        </p>
        {outcome !== undefined && <DownloadHint />}
      </details>
    </div>
  );
}
