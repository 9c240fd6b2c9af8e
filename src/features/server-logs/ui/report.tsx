/** The report of an incident: the cause and what to do, the timeline, the lines that prove it, and all that happened. */

import { Fragment, type ReactNode, useEffect, useState } from 'react';
import { pageAddress } from '#page/address.ts';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { copyText } from '#ui/kit/links.ts';
import { Box, Crumbs, Note, Page, Row, Section } from '#ui/kit/pages.ts';
import { NotKeptNote } from '#ui/kit/recording.ts';
import type { Place, Report, ReportedFinding } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import {
  caveats,
  clockNotes,
  clockOf,
  dateText,
  endText,
  eventText,
  findingText,
  hasTimeline,
  markdownOf,
  memberNames,
  noFindingText,
} from '../view/index.ts';
import { useExampleLabel } from './crumbs.tsx';
import { Evidence } from './evidence.tsx';
import { openOtherLogs, quote, showMoment, useIncident } from './incident.ts';
import { MomentButton, WithMoments, withWholeFlags } from './moment.tsx';
import { PlayButton } from './replay.tsx';
import own from './report.module.css';
import styles from './server-logs.module.css';
import { Share } from './share.tsx';
import { Accounts, UnexplainedTable } from './tables.tsx';
import { Timeline } from './timeline.tsx';

const SENTENCE_END = /(?<=\.) |(?<=。)/;

export function ReportPage({ report }: { readonly report: Report }) {
  const text = useWords(LOGS_WORDS);
  const { serverLogs: words } = text;
  const { members, findings, lines } = report;
  const [main, ...others] = findings;
  const afterHeadline = main === undefined ? [] : findingText(text, main, clockOf(report)).says.split(SENTENCE_END).slice(1);
  const isKept = useIncident((state) => state.isKept);
  const unread =
    report.accounts.filter(({ recognized }) => recognized === 0).length +
    report.skipped.filter(({ code }) => code !== 'system' && code !== 'document').length;
  const notes = [...caveats(text, report), unread === 0 ? '' : words.input.unread(unread)].filter(Boolean);
  const subject = [useExampleLabel(), dateText(text, report)].filter(Boolean).join(' · ');
  return (
    <Page
      label={words.title}
      className={styles.report}
      above={<Crumbs parents={[{ title: words.title, to: { screen: 'log-analysis' }, onOpen: openOtherLogs }]}>{subject}</Crumbs>}
      title={<Headline report={report} />}
      lead={
        <span className={own.end} data-state={report.end.state}>
          {endText(text, report)}
        </span>
      }
    >
      {main !== undefined && (
        <Box className={own.finding}>
          {afterHeadline.length > 0 && <p className={styles.advice}>{withWholeFlags(words.sentences(afterHeadline))}</p>}
          <Finding finding={main} report={report} />
        </Box>
      )}
      {hasTimeline(report) && <Timeline report={report} onChoose={showMoment} />}
      {notes.length > 0 && (
        <p className={styles.missing}>
          <Icon name="alert" size={16} />
          {words.sentences(notes)}
        </p>
      )}
      <Actions report={report} />
      {main !== undefined && main.proof.length > 0 && (
        <Section title={words.evidence}>
          <Evidence places={main.proof} files={report.files} />
        </Section>
      )}
      {others.length > 0 && (
        <Section title={words.also}>
          {others.map((finding) => (
            <details key={`${finding.code} ${finding.from} ${finding.members}`} className={styles.other}>
              <summary>{findingText(text, finding, clockOf(report)).says}</summary>
              <Finding finding={finding} report={report} />
              <Evidence places={finding.proof} files={report.files} />
            </details>
          ))}
        </Section>
      )}
      {report.unexplained.length > 0 && <UnexplainedTable report={report} />}
      {report.events.length > 0 && <Happened report={report} />}
      <Accounts report={report} />
      {isKept === false && <NotKeptNote />}
      <Note>
        {words.scope(
          memberNames(
            text,
            members.map(({ label }) => label),
          ),
          lines,
        )}{' '}
        · {words.privacy}
      </Note>
    </Page>
  );
}

function Headline({ report }: { readonly report: Report }): ReactNode {
  const text = useWords(LOGS_WORDS);
  const [main] = report.findings;
  if (main === undefined) return noFindingText(text, report);
  const [headline = ''] = findingText(text, main, clockOf(report)).says.split(SENTENCE_END);
  return <WithMoments text={headline} at={main.onset ?? main.from} line={main.proof[0]} report={report} />;
}

function Actions({ report }: { readonly report: Report }) {
  const { serverLogs: words } = useWords(LOGS_WORDS);
  const [main] = report.findings;
  const [isSharing, setSharing] = useState(false);
  return (
    <>
      <Row className={styles.ways} data-paper="no">
        <Button kind="strong" onClick={() => showMoment(main?.from ?? report.from, main?.proof[0])}>
          {words.stage.open}
        </Button>
        {report.replay !== undefined && <PlayButton report={report} replay={report.replay} />}
        <Button aria-expanded={isSharing} onClick={() => setSharing(!isSharing)}>
          {words.share.open}
        </Button>
        <CopyButton report={report} />
        <Button onClick={openOtherLogs}>{words.other}</Button>
      </Row>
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
}

/** The advice for a finding, and its certainty. */
function Finding({ finding, report }: FindingProps) {
  const { steps, links, basis } = findingText(useWords(LOGS_WORDS), finding, clockOf(report), pageAddress());
  return (
    <>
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
    <Section title={words.happened}>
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
      {report.events.some(({ type }) => type === 'no-leader') && <Note>{words.earlier}</Note>}
      {clockNotes(text, report).map((note) => (
        <Note key={note}>{note}</Note>
      ))}
    </Section>
  );
}
