/** The report of `flotilla logs` as text and as JSON. */
import { boundsOf, isoTime, type Micros, type Place, type Quote, type Report, type Summary } from '#features/server-logs/core/index.ts';
import { LOGS_WORDS } from '#features/server-logs/text/index.ts';
import {
  accountCells,
  caveats,
  clockNotes,
  dateText,
  endText,
  eventText,
  findingText,
  memberName,
  memberNames,
  NO_TIME,
  noFindingText,
  numbered,
  skippedText,
  unexplainedRows,
  withNames,
} from '#features/server-logs/view/index.ts';

export type QuoteAt = (place: Place) => Quote | undefined;

const TEXT = LOGS_WORDS.en;
/** Longer lines are shown without their wrappers. */
const MAX_LINE = 160;
const QUOTED_LINES = 2;
const DAY = 86_400_000_000;

/** To the millisecond, and with the day if the logs span several. */
function clockOf({ from, to, isLab }: Report): (at: Micros) => string {
  const isOneDay = Math.floor(from / DAY) === Math.floor(to / DAY);
  return (at) =>
    at === 0 && !isLab
      ? NO_TIME
      : isoTime(at)
          .slice(isOneDay ? 11 : 5, 23)
          .replace('T', ' ');
}

/** The state at the end; the findings, each with the lines that support it; then the events. */
export function reportLines(report: Report, summary: Summary, quoteAt: QuoteAt): readonly string[] {
  const clock = clockOf(report);
  const lines = [endText(TEXT, report, clock), report.findings.length === 0 ? noFindingText(TEXT, report) : ''];
  for (const finding of report.findings) {
    const { says, steps, links, basis } = findingText(TEXT, finding, clock);
    lines.push(says, ...numbered(steps).map((step) => `  ${step}`), ...links.map(({ label, href }) => `  ${label}: ${href}`), `  ${basis}`);
    for (const place of finding.proof.slice(0, QUOTED_LINES)) {
      const { lines: [whole = ''] = [], record = '' } = quoteAt(place) ?? {};
      lines.push(`    ${report.files[place.file]}:${place.line} ${whole.length > MAX_LINE ? withNames(record, report.members) : whole}`);
    }
  }
  lines.push(...caveats(TEXT, report));
  for (const [level, member, count, times, message] of unexplainedRows(TEXT, report, clock))
    lines.push(`  ${level}, ${member}, ${count}×, ${times}: ${message}`);
  lines.push(...clockNotes(TEXT, report), dateText(TEXT, report));
  const at = (time: string) => clock(1_000 * Date.parse(time));
  const when = (time: string, range: Summary['restarts'][number]['range']): string => {
    if (range?.[0]) return `${at(range[0])} ${range[1] ? `to ${at(range[1])}` : 'or later'}:`;
    return range?.[1] === time ? `${at(time)} or earlier:` : at(time);
  };
  for (const { t, term, winner, votes } of summary.elections)
    lines.push(`${at(t)} ${memberName(TEXT, winner)} leads in term ${term}, by ${memberNames(TEXT, votes)}`);
  for (const { from, range, to } of summary.leaderless)
    lines.push(`${when(from, range)} no leader, ${to === null ? 'to the end' : `until ${at(to)}`}`);
  for (const { member, from, to } of sawNoLeader(report)) {
    lines.push(`${at(from)} ${memberName(TEXT, member)} saw no leader, ${to === null ? 'to the end of its log' : `until ${at(to)}`}`);
  }
  for (const event of report.events) {
    if (['stepped-down', 'transfer', 'outage', 'alarm', 'disarmed', 'learner-added', 'promoted'].includes(event.type))
      lines.push(`${clock(event.at)} ${eventText(TEXT, event)}`);
  }
  for (const { member, gone, range, how, back } of summary.restarts) {
    // `killed` means only that no line of etcd explains the end, which is also true of a planned stop whose log is missing.
    const verb = how === 'killed' ? 'ended' : how;
    lines.push(`${when(gone, range)} ${memberName(TEXT, member)} ${verb}${back === null ? '' : `, back at ${at(back)}`}`);
  }
  return lines.filter(Boolean);
}

/** One line for each file that was read or skipped. */
export function accountLines({ accounts, skipped, isLab, isYearGuessed }: Report): readonly string[] {
  const read = accounts.map((account) => {
    const [path, lines, understood, writer, period] = accountCells(TEXT, account, { isLab, isYearGuessed });
    return `${path}: ${[`${lines} ${account.lines === 1 ? 'line' : 'lines'} read`, `${understood} understood`, writer, period].filter(Boolean).join(', ')}`;
  });
  return [...read, ...skipped.map((each) => skippedText(TEXT, each))];
}

const timeOf = (at: Micros | undefined): string | null => (at === undefined ? null : isoTime(at));

function sawNoLeader({ events }: Report) {
  return events.flatMap((event) => {
    if (event.type !== 'saw-no-leader') return [];
    return { member: event.member, from: isoTime(event.at), to: timeOf(event.lasted === undefined ? undefined : event.at + event.lasted) };
  });
}

/** The object that `--json` prints. */
export function jsonOf(report: Report, summary: Summary) {
  const lineTime = (at: Micros): string | null => (at === 0 && !report.isLab ? null : isoTime(at));
  return {
    end: { ...report.end, since: timeOf(report.end.since), text: endText(TEXT, report, clockOf(report)) },
    ...summary,
    findings: report.findings.map((finding) => {
      const { code, certainty, members, from, onset, range, to, wouldTell, proof, isOver, explained } = finding;
      const { says, links, advice = null } = findingText(TEXT, finding, clockOf(report));
      const evidence = proof.map(({ file, line }) => ({ file: report.files[file], line }));
      return {
        code,
        certainty,
        members,
        from: lineTime(from),
        ...boundsOf(range),
        ...(onset !== undefined && { onset: isoTime(onset) }),
        to: timeOf(to),
        text: says,
        advice,
        links,
        ended: isOver,
        explained,
        wouldTell,
        evidence,
      };
    }),
    sawNoLeader: sawNoLeader(report),
    missing: report.members.flatMap(({ label, isMissing }) => (isMissing ? [label] : [])),
    files: report.accounts.map(({ from, to, ...account }) => ({ ...account, from: timeOf(from), to: timeOf(to) })),
    skipped: report.skipped.map((skipped) => ({ path: skipped.path, code: skipped.code, text: skippedText(TEXT, skipped) })),
    unexplained: report.unexplained.map(({ level, message, member = null, count, from, to, line }) => {
      return {
        level,
        message,
        member,
        count,
        from: lineTime(from),
        to: lineTime(to),
        evidence: { file: report.files[line.file], line: line.line },
      };
    }),
  };
}
