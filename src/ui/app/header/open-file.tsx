/** Opens any file that can be dropped on the page, and says why if it cannot. */
import type { ReactNode } from 'react';
import { sourcesOfFiles } from '#input';
import { UpdateOffer } from '../../controls/notices/update-offer.tsx';
import { Picker } from '../../files/picker.tsx';
import { openSources } from '../../files/share/open-file.ts';
import type { Work } from '../../files/work.ts';
import { useSession, useText } from '../../session-context.tsx';
import styles from './gallery.module.css';

export function OpenFileButton({ work: { say, run }, onOpened }: { readonly work: Work; readonly onOpened: () => void }): ReactNode {
  const session = useSession();
  const text = useText();
  const read = (files: readonly File[]): Promise<void> =>
    run(async (stop) => {
      let hasFailed = false;
      const report: Work['say'] = (sentence, isBad = false, offersUpdate = false) => {
        hasFailed = isBad;
        say(sentence, isBad, offersUpdate);
      };
      await openSources(session, text, sourcesOfFiles(files), report, stop);
      if (!hasFailed) onOpened();
    });
  return <Picker takes="files" label={text.share.open} onPick={read} />;
}

export function OpenFileStatus({ work: { said } }: { readonly work: Work }): ReactNode {
  return (
    <p className={styles.status} role="status" data-bad={said?.bad}>
      {said?.text}
      {said?.offersUpdate && <UpdateOffer />}
    </p>
  );
}
