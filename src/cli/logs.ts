/** `flotilla logs`: explains an incident from a cluster's log files, and compares the result with a truth.md if there is one. */

import { existsSync, fstatSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import {
  lineForm,
  observedRun,
  quotesOf,
  type Report,
  readInput,
  reportOf,
  type Summary,
  summaryOf,
} from '#features/server-logs/core/index.ts';
import { LOGS_WORDS } from '#features/server-logs/text/index.ts';
import { markdownOf, refusalText } from '#features/server-logs/view/index.ts';
import { INPUT_WORDS, InputError, type InputProgress, openInput } from '#input';
import { sourcesOfPaths } from '#input/node';
import { type CommandSpec, runCommand, UsageError } from './command.ts';
import { accountLines, jsonOf, type QuoteAt, reportLines } from './logs-text.ts';
import { compare, type Truth, truthIn } from './logs-truth.ts';
import type { Subcommand } from './main.ts';
import type { Terminal } from './terminal.ts';
import { printable } from './terminal.ts';

const LOGS = {
  name: 'logs',
  summary: "Explains an incident from the log files of a cluster's members.",
  forms: ['[options] DIR…', '[options] FILE…'],
  options: {
    pattern: {
      type: 'string',
      value: 'PATTERN',
      about: "the line format of a 6.5840 lab: '{time} S{member} T{term} {text}', or a regular expression with these named groups",
    },
    json: { type: 'boolean', about: 'prints one JSON object for one incident: its elections, restarts, findings and files' },
    markdown: { type: 'boolean', about: 'prints the report of one incident as Markdown' },
  },
  details: (program) => `Each folder is one incident, and all files named together are one. A file may be an archive; - is standard input.
If a folder has a truth.md, the result is compared with it, except with --json and --markdown.
Examples: ${program} incident/
          journalctl -u etcd | ${program} -`,
  exitCodes: {
    0: 'the logs were read, and agree with truth.md if there is one',
    1: 'no line was understood, the logs are of several Raft groups, or the result differs from truth.md',
  },
} as const satisfies CommandSpec;

export const COMMAND: Subcommand = { spec: LOGS, run: (args, terminal) => logsCommand(args, terminal, isInputRedirected()) };

/** Whether a shell has connected a pipe or a file to standard input. */
function isInputRedirected(): boolean {
  try {
    const stats = fstatSync(0);
    return stats.isFIFO() || stats.isFile();
  } catch {
    return false;
  }
}

/** With `hasStdin`, standard input is read if no path is given. */
export function logsCommand(args: readonly string[], terminal: Terminal, hasStdin = false): Promise<number> {
  return runCommand(LOGS, args, terminal, async ({ values, positionals }) => {
    const incidents = incidentsIn(positionals.length === 0 && hasStdin ? ['-'] : positionals);
    const form = values.json ? '--json' : values.markdown ? '--markdown' : undefined;
    if (values.json && values.markdown) throw new UsageError('Choose either --json or --markdown.');
    if (form !== undefined && incidents.length > 1) throw new UsageError(`${form} takes one folder, or the files of one incident.`);
    if (values.pattern !== undefined && lineForm(values.pattern) === undefined) {
      throw new UsageError('--pattern needs the parts {member} and {text}, each once.');
    }
    const say = (text: string) => terminal.say(printable(text));
    const verdicts: boolean[] = [];
    for (const paths of incidents) {
      const { report, summary, truth, quoteAt } = await analyze(paths, values.pattern, terminal);
      const refusal = refusalText(LOGS_WORDS.en, report);
      if (form !== undefined) {
        if (refusal !== undefined) terminal.complain(printable([refusal, ...accountLines(report)].join('\n')));
        else if (values.json) terminal.say(JSON.stringify(jsonOf(report, summary), null, 1));
        else say(markdownOf(LOGS_WORDS.en, report, (place) => quoteAt(place)?.record).trimEnd());
        return refusal === undefined ? 0 : 1;
      }
      say(paths.join(' '));
      for (const line of [...(refusal === undefined ? reportLines(report, summary, quoteAt) : []), ...accountLines(report)])
        say(`  ${line}`);
      const read = { ok: refusal === undefined, what: refusal ?? `${report.lines} ${report.lines === 1 ? 'line' : 'lines'} read` };
      for (const { ok, what } of truth === undefined || !read.ok ? [read] : compare(summary, truth)) {
        verdicts.push(ok);
        say(`  ${ok ? '✓' : '✗'} ${what}`);
      }
    }
    const passed = verdicts.filter(Boolean).length;
    say(`${passed} passed, ${verdicts.length - passed} failed`);
    return passed < verdicts.length ? 1 : 0;
  });
}

const isFolder = (path: string): boolean => path !== '-' && statSync(path).isDirectory();

/** The paths of each incident. */
function incidentsIn(paths: readonly string[]): readonly (readonly string[])[] {
  if (paths.length === 0) throw new UsageError('There is no folder to read. Name a folder, log files, or - for standard input.');
  const missing = paths.find((path) => path !== '-' && !existsSync(path));
  if (missing !== undefined) throw new UsageError(`${missing} does not exist.`);
  const files = paths.filter((path) => !isFolder(path));
  return [...paths.filter(isFolder).map((folder) => [folder]), ...(files.length > 0 ? [files] : [])];
}

interface Incident {
  readonly report: Report;
  readonly summary: Summary;
  readonly truth: Truth | undefined;
  readonly quoteAt: QuoteAt;
}

async function analyze(paths: readonly string[], pattern: string | undefined, terminal: Terminal): Promise<Incident> {
  const known = join(paths[0] ?? '', 'truth.md');
  const truth = existsSync(known) ? truthIn(readFileSync(known, 'utf8')) : undefined;
  const onProgress = ({ path, done, total }: InputProgress) =>
    terminal.progress?.(`${Math.floor((100 * done) / Math.max(1, total))} % ${path}`);
  try {
    const input = await openInput(await sourcesOfPaths(paths), { onProgress });
    const { logs, files, skipped } = await readInput(input, Date.now() * 1_000, lineForm(pattern ?? truth?.pattern ?? ''));
    const run = observedRun(logs);
    const report = reportOf(logs, run, { skipped, hasReplay: false });
    const places = report.findings.flatMap(({ proof }) => proof);
    const quotes = await quotesOf(files, places, 0);
    return { report, summary: summaryOf(run, report.findings), truth, quoteAt: (place) => quotes[places.indexOf(place)] };
  } catch (error) {
    throw error instanceof InputError ? new UsageError(INPUT_WORDS.en.problem(error.problem)) : error;
  }
}
