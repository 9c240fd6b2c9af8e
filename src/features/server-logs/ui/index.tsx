/** The screens of log analysis: the report, the recording on the stage, and the incident in the simulator. */

import { type ReactNode, useEffect } from 'react';
import { isExampleId } from '#page/example-files.ts';
import { FILES_PARAMETER } from '#page/kept-files.ts';
import { setRouteParameters, useRoute } from '#page/route.ts';
import { useWords } from '#ui/feature-text.ts';
import { Page } from '#ui/kit/pages.ts';
import { ScreenAside } from '#ui/kit/screens.ts';
import type { Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf, findingText, noFindingText } from '../view/index.ts';
import { ReportCrumbs } from './crumbs.tsx';
import { Examples } from './examples.tsx';
import { LINK_PARAMETER, reopen, useIncident } from './incident.ts';
import { Intake } from './intake.tsx';
import { Observed } from './observed.tsx';
import { Replayed } from './replay.tsx';
import { ReportPage } from './report.tsx';
import styles from './server-logs.module.css';

export { takeFiles } from './incident.ts';

/**
 * Returns the report that the route names. A route without one shows the user's open report, and takes its files and facts into the
 * address. It closes an example, so that Back leads to the other examples.
 */
function useReport(): Report | undefined {
  const route = useRoute();
  const { [LINK_PARAMETER]: linked, [FILES_PARAMETER]: wantedId } = route.parameters;
  const { report, link, filesId } = useIncident();
  const names = (open: { readonly link?: string | undefined; readonly filesId?: string | undefined }): boolean =>
    wantedId === undefined ? !isExampleId(open.filesId) && (linked ?? open.link) === open.link : wantedId === open.filesId;
  // biome-ignore lint/correctness/useExhaustiveDependencies: only another address opens another report.
  useEffect(() => {
    if (!names(useIncident.getState())) void reopen(wantedId, linked);
  }, [linked, wantedId]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new route needs the parameters.
  useEffect(() => {
    const open = useIncident.getState();
    if (names(open)) setRouteParameters({ [FILES_PARAMETER]: open.filesId, [LINK_PARAMETER]: open.link ?? linked });
  }, [route, link, filesId]);
  return names({ link, filesId }) ? report : undefined;
}

export function AnalysisScreen(): ReactNode {
  return <Analysis report={useReport()} />;
}

function Analysis({ report }: { readonly report: Report | undefined }): ReactNode {
  const { serverLogs: words } = useWords(LOGS_WORDS);
  if (report !== undefined) return <ReportPage report={report} />;
  return (
    <Page title={words.title} lead={words.about}>
      <Intake />
      <Examples />
    </Page>
  );
}

export function IncidentScreen(): ReactNode {
  const report = useReport();
  return report === undefined ? <Analysis report={undefined} /> : <Observed report={report} />;
}

export function ReplayScreen(): ReactNode {
  const text = useWords(LOGS_WORDS);
  const report = useReport();
  const [main] = report?.findings ?? [];
  return (
    <ScreenAside label={text.serverLogs.title} isNarrow>
      <div className={styles.panel}>
        <ReportCrumbs title={text.serverLogs.replay.name} />
        {report === undefined ? (
          <Intake />
        ) : (
          <p className={styles.short}>{main === undefined ? noFindingText(text, report) : findingText(text, main, clockOf(report)).says}</p>
        )}
        {report?.replay !== undefined && <Replayed report={report} replay={report.replay} />}
      </div>
    </ScreenAside>
  );
}
