/** `flotilla wal`: checks and lists the files of an etcd member. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join, relative } from 'node:path';
import { Readable } from 'node:stream';
import { arrayBuffer } from 'node:stream/consumers';
import { FileError } from '#features/etcd/core/index.ts';
import { InputError, openInput } from '#input';
import { sourcesOfPaths } from '#input/node';
import { checkDirectory, checkGolden, diskOf, dumpLog, type GoldenExpectation } from '#wal';
import { atMost, CommandError, type CommandSpec, JSON_OPTION, messageOf, runCommand, UsageError, wholeNumber } from './command.ts';
import { damageOf, openStore, printKeys, reportingFiles } from './etcd-store.ts';
import type { Subcommand } from './main.ts';
import type { Terminal } from './terminal.ts';

const WAL = {
  name: 'wal',
  summary: "Checks or lists an etcd member's files: its write-ahead log, its database, or a snapshot.",
  forms: ['verify [options] PATH…', 'dump [options] PATH', 'keys [options] PATH…'],
  options: {
    prefix: { type: 'string', value: 'TEXT', about: 'keys: lists only the keys that start with TEXT' },
    rev: { type: 'string', value: 'N', about: 'keys: reads at revision N instead of the newest' },
    limit: { type: 'string', value: 'N', default: '1000', about: 'keys: lists at most N keys' },
    json: JSON_OPTION,
  },
  details: () => `PATH is a member's directory, an archive of it (zip, tar, tar.gz), its file snap/db, or a snapshot file.
verify checks every folder with a wal/ in or below PATH. If an expected.json lies beside wal/, writing and reading
are compared with what etcd did; otherwise the log is read strictly. Of a database, every record is checked.
dump lists the segments, records and snapshots of PATH or PATH/member. For a database or snapshot file, it does what keys does.
keys lists the revision, the leases and the keys. It applies the log from the database's consistent index.`,
  exitCodes: {
    0: 'every check passed, or the listing is complete',
    1: 'a check failed, a file cannot be read, or the newest store is unknown',
  },
} as const satisfies CommandSpec;

export const COMMAND: Subcommand = {
  spec: WAL,
  run: (args, terminal) =>
    runCommand(WAL, args, terminal, async ({ values, given, positionals: [action, ...paths] }) => {
      if (action !== 'verify' && action !== 'dump' && action !== 'keys')
        throw new UsageError('The first argument must be verify, dump or keys.');
      const [first] = paths;
      if (first === undefined) throw new UsageError(`${action} needs a folder or a file.`);
      const missing = paths.find((path) => !existsSync(path));
      if (missing !== undefined) throw new UsageError(`no such folder or file: ${missing}`);
      const { prefix = '', rev, json } = values;
      const revision = rev === undefined ? undefined : wholeNumber(rev, '--rev', 1);
      const keyOptions = { prefix, revision, limit: wholeNumber(values.limit, '--limit', 0), json };
      if (action === 'keys') return printKeys(paths, keyOptions, terminal);
      const misplaced = ['prefix', 'rev', 'limit'].find((name) => given.has(name));
      if (misplaced !== undefined) throw new UsageError(`--${misplaced} is an option of keys, not of ${action}.`);
      if (action === 'verify') return verify(paths, json, terminal);
      atMost(1, paths);
      if (isFolder(first)) return dumpFolder(first, json, terminal);
      const files = await logFilesIn(first);
      return files.size === 0 ? printKeys(paths, keyOptions, terminal) : dump(first, files, json, terminal);
    }),
};

interface Check {
  readonly what: string;
  readonly problem: string | undefined;
}

async function verify(paths: readonly string[], json: boolean, terminal: Terminal): Promise<number> {
  const members = paths.flatMap((path) => (isFolder(path) ? memberFolders(path) : [path]));
  if (members.length === 0) throw new UsageError('no directory with a log found');
  const directories: { path: string; checks: number; problems: readonly Check[] }[] = [];
  for (const path of members) {
    terminal.progress?.(`${directories.length} of ${members.length} directories`);
    const checks = isFolder(path) ? [...checksOf(path)] : [];
    if (!isFolder(path) || (!isGolden(path) && existsSync(join(path, 'snap', 'db')))) checks.push(await checkStore(path, terminal));
    const problems = checks.filter((check) => check.problem !== undefined);
    if (!json) {
      terminal.say(`${problems.length === 0 ? 'ok  ' : 'FAIL'} ${relative('.', path)} (${checks.length} checks)`);
      for (const { what, problem } of problems) terminal.say(`     ${what}: ${problem}`);
    }
    directories.push({ path, checks: checks.length, problems });
  }
  const failed = directories.reduce((sum, { problems }) => sum + problems.length, 0);
  const passed = directories.reduce((sum, { checks }) => sum + checks, 0) - failed;
  terminal.say(json ? JSON.stringify({ passed, failed, directories }) : `${passed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

async function checkStore(path: string, terminal: Terminal): Promise<Check> {
  const problem = await openStore([path], terminal).then(damageOf, (error: unknown) => {
    if (!(error instanceof CommandError)) throw error;
    return error.message;
  });
  return { what: 'reading the store', problem };
}

function dumpFolder(folder: string, json: boolean, terminal: Terminal): number {
  const member = isFolder(join(folder, 'wal')) ? folder : join(folder, 'member');
  if (!isFolder(join(member, 'wal'))) throw new UsageError(`no wal/ in ${folder}`);
  return dump(member, filesOf(member), json, terminal);
}

function dump(path: string, files: ReadonlyMap<string, Uint8Array>, json: boolean, terminal: Terminal): number {
  const lines = dumpLog(diskOf(files));
  if (json) terminal.say(JSON.stringify({ path, lines }));
  else for (const line of lines) terminal.say(line);
  return 0;
}

const LOG_FILE = /^[0-9a-f]{16}-[0-9a-f]{16}\.(wal|snap)$/;

/** Returns the segments and Raft snapshots in an archive, by their paths in a member's directory. */
function logFilesIn(archive: string): Promise<ReadonlyMap<string, Uint8Array>> {
  return reportingFiles(async () => {
    const { files, skipped } = await openInput(await sourcesOfPaths([archive]));
    const problem = skipped.find(({ code }) => code !== 'system');
    if (problem !== undefined) throw new InputError(problem.path, problem);
    const found = new Map<string, Uint8Array>();
    for (const file of files.filter(({ name }) => LOG_FILE.test(name))) {
      const path = `${extname(file.name).slice(1)}/${file.name}`;
      if (found.has(path)) throw new FileError('two-members', file.path);
      found.set(path, new Uint8Array(await arrayBuffer(Readable.from(file.bytes()))));
    }
    return found;
  });
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function isGolden(folder: string): boolean {
  return existsSync(join(folder, 'expected.json'));
}

function memberFolders(folder: string): string[] {
  if (isGolden(folder) || isFolder(join(folder, 'wal'))) return [folder];
  const inside = reading(folder, () => readdirSync(folder).sort()).map((name) => join(folder, name));
  return inside.filter(isFolder).flatMap(memberFolders);
}

function checksOf(folder: string): readonly Check[] {
  if (!isGolden(folder)) return checkDirectory(filesOf(folder));
  const path = join(folder, 'expected.json');
  const expected = reading(path, () => JSON.parse(readFileSync(path, 'utf8')) as GoldenExpectation | null);
  if (!Array.isArray(expected?.runs)) throw new CommandError(`${path} does not describe a recorded log: it has no "runs".`);
  return checkGolden({ name: folder, files: filesOf(folder), expected }, sha256);
}

function filesOf(folder: string): ReadonlyMap<string, Uint8Array> {
  return reading(folder, () => {
    const files = new Map<string, Uint8Array>();
    for (const part of ['snap', 'wal']) {
      const path = join(folder, part);
      if (!isFolder(path)) continue;
      // The database can have gigabytes, and is read in pieces elsewhere.
      for (const name of readdirSync(path).filter((name) => name !== 'db')) {
        if (statSync(join(path, name)).isFile()) files.set(`${part}/${name}`, new Uint8Array(readFileSync(join(path, name))));
      }
    }
    return files;
  });
}

/** Reports a failure of `read` in one sentence. etcd's directories are often readable by their owner only. */
function reading<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new CommandError(`${path} cannot be read: ${messageOf(error)}.`);
  }
}

function sha256(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex');
}
