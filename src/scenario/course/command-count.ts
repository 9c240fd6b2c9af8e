/**
 * Counts the commands of a challenge's solution. Looking and making copies are free, so that care never costs a better score.
 *
 * A line in an etcd terminal is free if every program that it runs is known to change nothing. The line is not parsed as the shell would
 * parse it, so whatever is not recognized counts. Stored scores depend on these rules.
 */
import type { Command } from '#sim';
import type { Act } from '../scenario.ts';

export function commandCount(acts: readonly Act[]): number {
  return acts.filter(({ command }) => !isFree(command)).length;
}

function isFree(command: Command): boolean {
  if (command.type === 'run') return programCallsIn(command.line).every(isFreeCall);
  return command.type === 'interrupt';
}

// Splitting a line into the calls of its programs.

/** A backslash that continues the line, and a redirection such as `2>&1`, whose `&` separates nothing. */
const IGNORED = /\\\n|\d?>&\d/g;
/** Text in single quotes, or in double quotes without a substitution, which would run a program. */
const QUOTED_DATA = /'[^']*'|"(?:(?!\$\(|`)[^"])*"/g;
/** A program can follow an operator, the start of a substitution, or the `--` of `etcdctl watch`. */
const BEFORE_PROGRAM = /[;&|\n`]|\$\(| -- /;

/** Returns each program with its arguments, which are separated by single spaces. */
function programCallsIn(line: string): readonly string[] {
  // Quoted data becomes one word without operators. It keeps its slashes, because the path of a URL decides about `curl`.
  const asOneWord = (quoted: string): string => quoted.replace(/[^\w/]/g, '_');
  return line
    .replace(IGNORED, ' ')
    .replace(QUOTED_DATA, asOneWord)
    .split(BEFORE_PROGRAM)
    .map((call) => call.trim().replace(/\s+/g, ' '));
}

// Judging one call.

/** Matches a call that begins with one of these patterns as whole words. */
const beginningWith = (patterns: readonly string[]): RegExp => new RegExp(`^(?:${patterns.join('|')})(?: |$)`);

const TEXT_PROGRAMS = ['cat', 'echo', 'printf', 'grep', 'cut', 'head', 'tail', 'wc', 'sort', 'tr', 'awk', 'sed', 'jq', 'base64'];
const LISTING_AND_COPYING = ['ls', 'cp', 'scp'];
const SHELL_WORDS = ['sleep', 'export', 'help', 'clear', 'true', 'done', 'for \\w+ in'];
const ETCD_QUERIES = [
  'get',
  'watch',
  'version',
  'help',
  'hashkv',
  'endpoint',
  'member list',
  'alarm list',
  'lease list',
  'lease timetolive',
  'snapshot save',
  'snapshot status',
];
const HTTP_QUERIES = ['health', 'livez', 'readyz', 'metrics', 'version', 'members', 'kv/range', 'maintenance/status', 'member/list'];

const FREE_CALLS: readonly RegExp[] = [
  beginningWith([...TEXT_PROGRAMS, ...LISTING_AND_COPYING, ...SHELL_WORDS]),
  beginningWith(ETCD_QUERIES.map((query) => `etcd(?:ctl|utl) ${query}`)),
  new RegExp(`^curl .*/(?:${HTTP_QUERIES.join('|')})\\b`),
];
const ASKS_FOR_HELP = / (?:--help|-h|--version)$/;

/** What may stand before the program: the `do` of a loop, and variables such as `ETCDCTL_API=3`. */
const BEFORE_NAME = /^(?:do )?(?:\w+=\S*(?: |$))*/;
/** A flag before another word, which may be etcdctl's command. The flags that are named take the next word as their value. */
const FLAG = /(?<=^| )(?:(?:--endpoints|--write-out|-w|--command-timeout|--dial-timeout) \S+|-\S+) /;
const SKIPPED = new RegExp(`${BEFORE_NAME.source}|${FLAG.source}`, 'g');

function isFreeCall(call: string): boolean {
  const words = call.replace(SKIPPED, '');
  return words === '' || ASKS_FOR_HELP.test(call) || FREE_CALLS.some((pattern) => pattern.test(words));
}
