/** An opened snapshot or database file. */

import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { RecordingHead } from '#ui/kit/recording.ts';
import { ScreenPage } from '#ui/kit/screens.ts';
import type { Database, OpenedSources, RealStore } from '../core/index.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { factsOf, warningsOf } from '../view/index.ts';
import { FilesCrumbs } from './files-intake.tsx';
import { KeyBrowser, StoreFacts } from './key-browser.tsx';
import { leaveLog, useOpenedLog } from './opened-log.ts';
import styles from './real-run.module.css';
import { useProblemText } from './use-problem-text.ts';

interface DatabaseScreenProps {
  readonly files: OpenedSources;
  readonly database: Database;
  readonly store: RealStore;
}

export function DatabaseScreen({ files, database, store }: DatabaseScreenProps) {
  const words = useWords(ETCD_WORDS);
  const title = database.isSnapshot ? words.storeFiles.snapshot : words.storeFiles.database;
  return (
    <ScreenPage label={title} className={styles.database}>
      <RecordingHead
        above={<FilesCrumbs />}
        title={
          <>
            {title} <small>{database.file.name}</small>
          </>
        }
      >
        <Button onClick={leaveLog}>{words.storeFiles.close}</Button>
      </RecordingHead>
      <div className={styles.keys}>
        <Warnings files={files} />
        <KeyBrowser store={store} revision={store.revision} />
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard. */}
      <div className={styles.store} tabIndex={0}>
        <StoreFacts store={store} facts={factsOf(words, database)} />
        <Skipped />
      </div>
    </ScreenPage>
  );
}

export function Warnings({ files }: { readonly files: OpenedSources }) {
  const problemText = useProblemText();
  return [...files.inputProblems.map(problemText), ...warningsOf(useWords(ETCD_WORDS), files)].map((text) => (
    <p key={text} className={styles.warning}>
      {text}
    </p>
  ));
}

/** Names the files that were given but not read. */
export function Skipped() {
  const { storeFiles: words } = useWords(ETCD_WORDS);
  const skipped = useOpenedLog(({ files }) => files?.unused) ?? [];
  return skipped.length > 0 && <p className={styles.hint}>{words.skipped(skipped.join(', '))}</p>;
}
