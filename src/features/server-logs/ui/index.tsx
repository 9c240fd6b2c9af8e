/** The screens of log analysis: the report, the recording on the stage, and the incident in the simulator. */
import { type ReactNode, useEffect } from 'react';
import { setRouteParameters, useRoute } from '#page/route.ts';
import { useWords } from '#ui/feature-text.ts';
import { ScreenAside } from '#ui/screens/screen-aside.tsx';
import { ScreenPage } from '#ui/screens/screen-page.tsx';
import type { Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf, findingText, noFindingText } from '../view/index.ts';
import { LINK_PARAMETER, openLink, useIncident } from './incident.ts';
import { Intake } from './intake.tsx';
import { Observed } from './observed.tsx';
import { Replayed } from './replay.tsx';
import { ReportView } from './report.tsx';
import styles from './server-logs.module.css';

export { takeFiles } from './incident.ts';

/** Returns the report that the route holds. A route without one shows the open report, and takes its facts into the address. */
function useReport(): Report | undefined {
  const route = useRoute();
  const linked = route.parameters[LINK_PARAMETER];
  const { report, link } = useIncident();
  useEffect(() => {
    if (linked !== undefined && linked !== useIncident.getState().link) openLink(linked);
  }, [linked]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new route needs the parameter.
  useEffect(() => {
    if (linked === undefined) setRouteParameters({ [LINK_PARAMETER]: link });
  }, [route, linked, link]);
  return linked === undefined || linked === link ? report : undefined;
}

export function AnalysisScreen(): ReactNode {
  return <Analysis report={useReport()} />;
}

function Analysis({ report }: { readonly report: Report | undefined }): ReactNode {
  const { serverLogs: words } = useWords(LOGS_WORDS);
  return (
    <ScreenPage label={words.title} width={report === undefined ? 'text' : 'wide'}>
      {report === undefined ? (
        <div className={styles.panel}>
          <Intake />
        </div>
      ) : (
        <ReportView report={report} />
      )}
    </ScreenPage>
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
