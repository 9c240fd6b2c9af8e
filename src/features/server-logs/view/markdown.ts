/** A report as Markdown, for a post-mortem. */
import type { Place, Report, ReportedFinding } from '../core/index.ts';
import type { IncidentText } from '../text/index.ts';
import { accountCells, caveats, clockNotes, dateText, endText, noFindingText, skippedText, unexplainedRows } from './report-text.ts';
import { clockOf, eventText, findingText, numbered, withNames } from './sentences.ts';

/** Names and messages come from the logs, so they must not turn into markup. */
const plain = (text: string): string => text.replace(/[\\`*_[\]<>|&]/g, '\\$&').replace(/\s+/g, ' ');

/** Keeps the commands of a step as code. They have no character that could become markup. */
const withCommands = (step: string): string => plain(step).replace(/\\`((?:etcd|ss |df|du|findmnt)[a-z =-]*)\\`/g, '`$1`');

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head.map(plain), head.map(() => '---'), ...rows.map((row) => row.map(plain))]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');
}

/** `recordAt` returns what a line says, or undefined where the text is not available, as in a report from a link. */
export function markdownOf(text: IncidentText, report: Report, recordAt: (place: Place) => string | undefined, page?: string): string {
  const { serverLogs: words } = text;
  const clock = clockOf(report);
  const events = report.events.map((event) => [clock(event.at), eventText(text, event, clock)]);
  const findingBlocks = (finding: ReportedFinding): readonly string[] => {
    const { says, steps, links, basis } = findingText(text, finding, clock, page);
    const lines = finding.proof.map((place) => {
      const where = words.place(report.files[place.file] || words.pasted, place.line);
      return `    ${where} ${withNames(recordAt(place) ?? '', report.members)}`.replace(/[\r\n]/g, ' ').trimEnd();
    });
    return [
      `**${plain(says)}**`,
      numbered(steps.map(withCommands)).join('\n'),
      links.map(({ label, href }) => `[${label}](<${href}>)`).join(' · '),
      plain(basis),
      lines.join('\n'),
    ];
  };
  const [main, ...others] = report.findings;
  const accounts = report.accounts.map((account) => accountCells(text, account, report));
  const blocks = [
    `# ${words.markdown.title}`,
    dateText(text, report),
    `**${plain(endText(text, report))}**`,
    ...(main === undefined ? [`**${plain(noFindingText(text, report))}**`] : findingBlocks(main)),
    ...caveats(text, report).map(plain),
    ...(others.length === 0 ? [] : [`## ${words.also}`, ...others.flatMap(findingBlocks)]),
    ...(report.unexplained.length === 0
      ? []
      : [`## ${words.unexplained.title}`, table(words.unexplained.columns, unexplainedRows(text, report))]),
    ...(report.events.length === 0 ? [] : [`## ${words.happened}`, table(words.markdown.columns, events)]),
    ...clockNotes(text, report).map(plain),
    ...(accounts.length === 0 ? [] : [`## ${words.input.title}`, table(words.input.columns, accounts)]),
    report.skipped.map((skipped) => `- ${plain(skippedText(text, skipped))}`).join('\n'),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}
