/** The screen for the files of a real etcd: the way to open them, and then their log or database. */
import { type ReactNode, useEffect, useMemo } from 'react';
import { useRoute } from '#page/route.ts';
import { useWords } from '#ui/feature-text.ts';
import { ScreenPage } from '#ui/screens/screen-page.tsx';
import { ETCD_WORDS } from '../text/index.ts';
import { DatabaseScreen } from './database-screen.tsx';
import { openLink, useOpenedLog } from './opened-log.ts';
import { OpenLog } from './real-log.tsx';
import { RealRun } from './real-run.tsx';

/** Files stay out of the address, because they hold a cluster's data. Only a link that the user has made carries a log. */
export function FilesScreen(): ReactNode {
  const { realLog: words } = useWords(ETCD_WORDS);
  const { etcd: link } = useRoute().parameters;
  const { files, link: openedLink } = useOpenedLog();
  useEffect(() => {
    if (link !== undefined && link !== useOpenedLog.getState().link) void openLink(link);
  }, [link]);
  const log = useMemo(
    () => files?.log && { ...files.log, stored: (files.limitation !== 'foreign' && files.database?.members) || [] },
    [files],
  );
  if (files !== undefined && link === openedLink) {
    if (log !== undefined) return <RealRun files={files} log={log} />;
    if (files.database && files.store) return <DatabaseScreen files={files} database={files.database} store={files.store} />;
  }
  return (
    <ScreenPage label={words.open}>
      <OpenLog />
    </ScreenPage>
  );
}
