/** Logs of a real cluster: the way in, and what they say. The report is in front of the page; the panel keeps its first sentence beside the stage. */
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { showInstead } from '#ui/state/instead.ts';
import type { Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf, findingText, noFindingText } from '../view/index.ts';
import { close, showReport, useIncident } from './incident.ts';
import { Intake } from './intake.tsx';
import { Observed } from './observed.tsx';
import { Replayed } from './replay.tsx';
import { ReportDialog } from './report.tsx';
import styles from './server-logs.module.css';

export { takeFiles } from './incident.ts';

useIncident.subscribe(({ moment }, before) => {
  if ((moment === undefined) !== (before.moment === undefined)) showInstead(moment && Observed);
});

export function Panel() {
  const { serverLogs: words } = useWords(LOGS_WORDS);
  const { report, isOpen } = useIncident();
  return (
    <section className={styles.panel} aria-label={words.title}>
      {report === undefined ? <Intake /> : <Short report={report} />}
      {report !== undefined && isOpen && <ReportDialog report={report} />}
    </section>
  );
}

function Short({ report }: { readonly report: Report }) {
  const text = useWords(LOGS_WORDS);
  const { serverLogs: words } = text;
  const [main] = report.findings;
  return (
    <>
      <p className={styles.short}>{main === undefined ? noFindingText(text, report) : findingText(text, main, clockOf(report)).says}</p>
      <div className={styles.ways}>
        <Button kind="strong" onClick={() => showReport(true)}>
          {words.open}
        </Button>
        <Button onClick={close}>{words.other}</Button>
      </div>
      {report.replay !== undefined && <Replayed report={report} replay={report.replay} />}
    </>
  );
}
