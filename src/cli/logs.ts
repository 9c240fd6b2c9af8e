/** `flotilla logs`: explains an incident from a cluster's log files, and compares the result with a truth.md if there is one. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import {
  diagnose,
  type Finding,
  isoTime,
  lineForm,
  type Micros,
  type ObservedRun,
  observedRun,
  summaryOf,
} from '#features/server-logs/core/index.ts';
import { LOGS_WORDS } from '#features/server-logs/text/index.ts';
import { findingText, lengthText } from '#features/server-logs/view/index.ts';
import { type CommandSpec, runCommand, UsageError } from './command.ts';
import { logFilesIn, quoted, readLogs } from './logs-files.ts';
import { compare, type Truth, truthIn } from './logs-truth.ts';
import type { Subcommand } from './main.ts';
import type { Terminal } from './terminal.ts';

const LOGS = {
  name: 'logs',
  summary: "Explains an incident from the log files of a cluster's members.",
  forms: ['[options] DIR…'],
  options: {
    pattern: {
      type: 'string',
      value: 'PATTERN',
      about: "the line format of a 6.5840 lab: '{time} S{member} T{term} {text}', or a regular expression with these named groups",
    },
    json: { type: 'boolean', about: 'prints one JSON object for one folder: elections, leaderless, restarts, diagnosis' },
  },
  details: (program) => `A folder holds the logs of one incident: one file per member, or all in one file. If it has a truth.md,
the result is compared with it.
Example: ${program} incident/`,
  exitCodes: {
    0: 'the logs were read and agree with truth.md; always with --json',
    1: 'no line was recognized, or the result differs from truth.md',
  },
} as const satisfies CommandSpec;

export const COMMAND: Subcommand = { spec: LOGS, run: (args, terminal) => logsCommand(args, terminal) };

export function logsCommand(args: readonly string[], terminal: Terminal): Promise<number> {
  return runCommand(LOGS, args, terminal, ({ values, positionals }) => {
    if (positionals.length === 0) throw new UsageError('There is no folder to read.');
    if (values.json && positionals.length > 1) throw new UsageError('--json takes one folder.');
    if (values.pattern !== undefined && lineForm(values.pattern) === undefined) {
      throw new UsageError('--pattern needs the parts {member} and {text}, each once.');
    }
    let passed = 0;
    let failed = 0;
    for (const folder of positionals) {
      const incident = incidentIn(folder, values.pattern, terminal);
      if (values.json) {
        terminal.say(JSON.stringify(summaryOf(incident.run, incident.findings), null, 1));
        return 0;
      }
      terminal.say(folder);
      for (const line of told(incident)) terminal.say(`  ${line}`);
      for (const { ok, what } of verdictsOn(incident)) {
        if (ok) passed += 1;
        else failed += 1;
        terminal.say(`  ${ok ? '✓' : '✗'} ${what}`);
      }
    }
    if (!values.json) terminal.say(`${passed} passed, ${failed} failed`);
    return failed > 0 ? 1 : 0;
  });
}

interface Incident {
  readonly paths: readonly string[];
  readonly lines: number;
  readonly run: ObservedRun;
  readonly findings: readonly Finding[];
  readonly truth: Truth | undefined;
}

function incidentIn(folder: string, pattern: string | undefined, terminal: Terminal): Incident {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) throw new UsageError(`${folder} is no folder.`);
  const known = join(folder, 'truth.md');
  const truth = existsSync(known) ? truthIn(readFileSync(known, 'utf8')) : undefined;
  const paths = logFilesIn(folder);
  const logs = readLogs(paths, pattern ?? truth?.pattern, terminal.progress);
  const run = observedRun(logs);
  return { paths, lines: logs.lines, run, findings: diagnose(run), truth };
}

function verdictsOn({ run, findings, lines, truth }: Incident) {
  if (truth !== undefined) return compare(summaryOf(run, findings), truth);
  const isRead = run.members.all.some(({ files }) => files.length > 0);
  return [{ ok: isRead, what: isRead ? `${lines} lines read` : `${lines} lines, and none that etcd or a lab of 6.5840 writes` }];
}

const clock = (at: Micros) => isoTime(at).slice(11, 23);
const list = (names: readonly string[]) => names.join(', ').replace(/, ([^,]*)$/, ' and $1');

const length = (span: Micros) => lengthText(LOGS_WORDS.en, span);

function sentence(finding: Finding): readonly string[] {
  const members = finding.members.map(({ label }) => label);
  const wouldTell = finding.wouldTell?.map(({ label }) => label) ?? [];
  const { says, advice } = findingText(LOGS_WORDS.en, { ...finding, members, wouldTell }, clock);
  const more = wouldTell.length === 0 ? [] : [`  The missing log of ${list(wouldTell)} would tell more.`];
  return [says, ...(advice === undefined ? [] : [`  ${advice}`]), ...more];
}

/** The finding first, with two lines that prove it; then the run. */
function told({ paths, run, findings }: Incident): readonly string[] {
  const { members, missing, clocks, elections, leaderless } = run;
  const lines =
    missing.length === 0 ? [] : [`The logs of ${list(missing.map(({ label }) => label))} are missing: what follows may not be all.`];
  const isQuiet = missing.length === 0 && run.reigns.length > 0 && leaderless.length === 0;
  if (findings.length === 0) lines.push(isQuiet ? 'There was a leader all the time.' : 'These lines do not show what happened.');
  for (const finding of findings) {
    lines.push(...sentence(finding));
    for (const line of quoted(paths, finding.proof.slice(0, 2))) lines.push(`    ${line.slice(0, 160)}`);
  }
  members.all.forEach(({ label }, i) => {
    const { ahead = 0, zone = 0 } = clocks[i] ?? {};
    if (ahead - zone !== 0)
      lines.push(`The clock of ${label} was ${length(Math.abs(ahead - zone))} ${ahead > zone ? 'ahead' : 'behind'}; its lines are moved.`);
  });
  for (const { at, term, winner, votes } of elections)
    lines.push(`${clock(at)} ${winner.label} leads in term ${term}, by ${list(votes.map(({ label }) => label))}`);
  for (const { from, to } of leaderless) lines.push(`${clock(from)} no leader, ${to === undefined ? 'to the end' : `until ${clock(to)}`}`);
  for (const { member, gone, how, back } of summaryOf(run, findings).restarts) {
    lines.push(`${gone.slice(11, 23)} ${member} ${how}${back === null ? '' : `, back at ${back.slice(11, 23)}`}`);
  }
  return lines;
}
