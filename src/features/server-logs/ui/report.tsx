/** The report of an incident: the cause and what to do, the timeline, the lines that prove it, and all that happened. */

import { Fragment, type ReactNode, useEffect, useState } from 'react';
import { pageAddress } from '#page/address.ts';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { copyText } from '#ui/kit/links.ts';
import { NotKeptNote } from '#ui/kit/recording.ts';
import type { Place, Report, ReportedFinding } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { caveats, clockNotes, clockOf, dateText, endText, eventText, findingText, markdownOf, noFindingText } from '../view/index.ts';
import { Evidence } from './evidence.tsx';
import { openOtherLogs, quote, showMoment, useIncident } from './incident.ts';
import { MomentButton, WithMoments, withWholeFlags } from './moment.tsx';
import { PlayButton } from './replay.tsx';
import own from './report.module.css';
import styles from './server-logs.module.css';
import { Share } from './share.tsx';
import { Accounts, UnexplainedTable } from './tables.tsx';
import { Timeline } from './timeline.tsx';

export function ReportView({ report }: { readonly report: Report }) {
  const text = useWords(LOGS_WORDS);
  const { serverLogs: words } = text;
  const { members, findings, lines } = report;
  const [main, ...others] = findings;
  const isKept = useIncident((state) => state.isKept);
  const unread =
    report.accounts.filter(({ recognized }) => recognized === 0).length +
    report.skipped.filter(({ code }) => code !== 'system' && code !== 'document').length;
  const notes = [...caveats(text, report), unread === 0 ? '' : words.input.unread(unread)].filter(Boolean);
  return (
    <div className={styles.report}>
      <p className={styles.hint}>{dateText(text, report)}</p>
      <p className={own.end} data-state={report.end.state}>
        {endText(text, report)}
      </p>
      {main === undefined ? (
        <p className={styles.main}>{noFindingText(text, report)}</p>
      ) : (
        <Finding finding={main} report={report} isMain />
      )}
      {notes.length > 0 && (
        <p className={styles.missing}>
          <Icon name="alert" size={16} />
          {words.sentences(notes)}
        </p>
      )}
      <Timeline report={report} onChoose={showMoment} />
      <Actions report={report} />
      {main !== undefined && main.proof.length > 0 && (
        <section aria-label={words.evidence}>
          <h2>{words.evidence}</h2>
          <Evidence places={main.proof} files={report.files} />
        </section>
      )}
      {others.length > 0 && (
        <section aria-label={words.also}>
          <h2>{words.also}</h2>
          {others.map((finding) => (
            <details key={`${finding.code} ${finding.from} ${finding.members}`} className={styles.other}>
              <summary>{findingText(text, finding, clockOf(report)).says}</summary>
              <Finding finding={finding} report={report} />
              <Evidence places={finding.proof} files={report.files} />
            </details>
          ))}
        </section>
      )}
      {report.unexplained.length > 0 && <UnexplainedTable report={report} />}
      {report.events.length > 0 && <Happened report={report} />}
      <Accounts report={report} />
      {isKept === false && <NotKeptNote className={styles.hint} />}
      <p className={styles.hint}>
        {words.scope(words.and(members.map(({ label }) => label)), lines)} · {words.privacy}
      </p>
    </div>
  );
}

function Actions({ report }: { readonly report: Report }) {
  const { serverLogs: words } = useWords(LOGS_WORDS);
  const [main] = report.findings;
  const [isSharing, setSharing] = useState(false);
  return (
    <>
      <div className={styles.ways}>
        <Button kind="strong" onClick={() => showMoment(main?.from ?? report.from, main?.proof[0])}>
          {words.stage.open}
        </Button>
        {report.replay !== undefined && <PlayButton report={report} replay={report.replay} />}
        <Button aria-expanded={isSharing} onClick={() => setSharing(!isSharing)}>
          {words.share.open}
        </Button>
        <CopyButton report={report} />
        <Button onClick={openOtherLogs}>{words.other}</Button>
      </div>
      {isSharing && <Share />}
    </>
  );
}

/** Copies the report as Markdown. The lines are fetched beforehand, because browsers allow copying only during the click. */
function CopyButton({ report }: { readonly report: Report }) {
  const text = useWords(LOGS_WORDS);
  const { markdown: words } = text.serverLogs;
  const isLinked = useIncident((state) => state.isLinked);
  const [records, setRecords] = useState<ReadonlyMap<Place, string | undefined>>();
  const [isCopied, setCopied] = useState<boolean>();
  useEffect(() => {
    const places = isLinked ? [] : report.findings.flatMap(({ proof }) => proof);
    void Promise.all(places.map(async (place) => [place, (await quote(place))?.record] as const)).then((all) => setRecords(new Map(all)));
  }, [report, isLinked]);
  const markdown = () => markdownOf(text, report, (place) => records?.get(place), pageAddress());
  return (
    <>
      <Button disabled={records === undefined} onClick={() => void copyText(markdown()).then(setCopied)}>
        <span aria-live="polite">{isCopied ? words.copied : words.copy}</span>
      </Button>
      {isCopied === false && <textarea className={own.markdown} readOnly rows={8} aria-label={words.copy} value={markdown()} />}
    </>
  );
}

/** Advice puts commands between backticks. */
function withCommands(advice: string): ReactNode {
  return advice.split(/`((?:etcd|ss |df|du|findmnt)[^`]*)`/).map((piece, i) => {
    const Part = i % 2 === 0 ? Fragment : 'code';
    // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a sentence never move.
    return <Part key={i}>{withWholeFlags(piece)}</Part>;
  });
}

interface FindingProps {
  readonly finding: ReportedFinding;
  readonly report: Report;
  readonly isMain?: boolean;
}

/** The sentence of the main one, and what to do. */
function Finding({ finding, report, isMain = false }: FindingProps) {
  const { says, steps, links, basis } = findingText(useWords(LOGS_WORDS), finding, clockOf(report), pageAddress());
  return (
    <>
      {isMain && (
        <p className={styles.main}>
          <WithMoments text={says} at={finding.onset ?? finding.from} line={finding.proof[0]} report={report} />
        </p>
      )}
      {steps.length === 1 && <p className={styles.advice}>{withCommands(steps[0] ?? '')}</p>}
      {steps.length > 1 && (
        <ol className={`${styles.advice} ${own.steps}`}>
          {steps.map((step) => (
            <li key={step}>{withCommands(step)}</li>
          ))}
        </ol>
      )}
      {links.length > 0 && (
        <p className={own.links}>
          {links.map(({ label, href }) => (
            <a key={href} href={href} target="_blank" rel="noopener noreferrer">
              {label}
            </a>
          ))}
        </p>
      )}
      <p className={own.basis} data-certainty={finding.certainty}>
        {basis}
      </p>
    </>
  );
}

function Happened({ report }: { readonly report: Report }) {
  const text = useWords(LOGS_WORDS);
  const { serverLogs: words } = text;
  const clock = clockOf(report);
  return (
    <section aria-label={words.happened}>
      <h2>{words.happened}</h2>
      <ol className={styles.events}>
        {report.events.map((event) => (
          <li key={`${event.at} ${event.type} ${event.member}`} data-type={event.type}>
            <MomentButton at={event.at} line={event.line}>
              {clock(event.at)}
            </MomentButton>
            <span>{eventText(text, event, clock)}</span>
          </li>
        ))}
      </ol>
      {report.events.some(({ type }) => type === 'no-leader') && <p className={styles.hint}>{words.earlier}</p>}
      {clockNotes(text, report).map((note) => (
        <p key={note} className={styles.hint}>
          {note}
        </p>
      ))}
    </section>
  );
}
