/** The screen for the files of a real etcd: the way to open them, and then their log or database. */

import { type ReactNode, useEffect, useMemo } from 'react';
import { isExampleId } from '#page/example-files.ts';
import { FILES_PARAMETER } from '#page/kept-files.ts';
import { setRouteParameters, useRoute } from '#page/route.ts';
import { DatabaseScreen } from './database-screen.tsx';
import { FilesIntake } from './files-intake.tsx';
import { closeLog, openLink, reopenFiles, useOpenedLog } from './opened-log.ts';
import { RealRun } from './real-run.tsx';

/** Files stay out of the address, because they hold a cluster's data. Only a link that the user has made carries a log. */
export function FilesScreen(): ReactNode {
  const { etcd: link, [FILES_PARAMETER]: wantedId } = useRoute().parameters;
  const { files, link: openedLink, filesId } = useOpenedLog();
  useEffect(() => {
    if (link !== undefined) return;
    const openId = useOpenedLog.getState().filesId;
    // Back from the example leads to the drop zone, whereas the user's own files stay open.
    if (wantedId === undefined && isExampleId(openId)) closeLog();
    else if (wantedId === undefined) setRouteParameters({ [FILES_PARAMETER]: openId });
    else if (wantedId !== openId) void reopenFiles(wantedId);
  }, [link, wantedId]);
  useEffect(() => {
    if (link !== undefined && link !== useOpenedLog.getState().link) void openLink(link);
  }, [link]);
  const log = useMemo(
    () => files?.log && { ...files.log, stored: (files.limitation !== 'foreign' && files.database?.members) || [] },
    [files],
  );
  if (files !== undefined && link === openedLink && (link !== undefined || (wantedId ?? filesId) === filesId)) {
    if (log !== undefined) return <RealRun files={files} log={log} />;
    if (files.database && files.store) return <DatabaseScreen files={files} database={files.database} store={files.store} />;
  }
  return <FilesIntake />;
}
