/** `flotilla wal`: checks and lists etcd's write-ahead logs. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { checkDirectory, checkGolden, diskOf, dumpLog, type GoldenExpectation } from '#wal';
import { atMost, CommandError, type CommandSpec, JSON_OPTION, messageOf, runCommand, UsageError } from './command.ts';
import type { Subcommand } from './main.ts';
import type { Terminal } from './terminal.ts';

const WAL = {
  name: 'wal',
  summary: "Checks or lists the write-ahead log of an etcd member's directory.",
  forms: ['verify [options] DIR…', 'dump [options] DIR'],
  options: { json: JSON_OPTION },
  details: () => `verify checks every folder with a wal/ in or below DIR. If an expected.json lies beside wal/, writing and reading
are compared with what etcd did; otherwise the log is read strictly.
dump lists the segments, records and snapshots of DIR or DIR/member.`,
  exitCodes: { 0: 'every check passed, or the log is listed', 1: 'a check failed, or a file cannot be read' },
} as const satisfies CommandSpec;

export const COMMAND: Subcommand = {
  spec: WAL,
  run: (args, terminal) =>
    runCommand(WAL, args, terminal, ({ values, positionals: [action, ...folders] }) => {
      if (action !== 'verify' && action !== 'dump') throw new UsageError('The first argument must be verify or dump.');
      const [first] = folders;
      if (first === undefined) throw new UsageError(`${action} needs a folder.`);
      const missing = folders.find((folder) => !isFolder(folder));
      if (missing !== undefined) throw new UsageError(`no such folder: ${missing}`);
      if (action === 'verify') return verify(folders, values.json, terminal);
      atMost(1, folders);
      return dump(first, values.json, terminal);
    }),
};

function verify(folders: readonly string[], json: boolean, terminal: Terminal): number {
  const members = folders.flatMap(memberFolders);
  if (members.length === 0) throw new UsageError('no directory with a log found');
  const directories = members.map((folder, done) => {
    terminal.progress?.(`${done} of ${members.length} directories`);
    const checks = checksOf(folder);
    const problems = checks.filter((check) => check.problem !== undefined);
    if (!json) {
      terminal.say(`${problems.length === 0 ? 'ok  ' : 'FAIL'} ${relative('.', folder)} (${checks.length} checks)`);
      for (const { what, problem } of problems) terminal.say(`     ${what}: ${problem}`);
    }
    return { path: folder, checks: checks.length, problems };
  });
  const failed = directories.reduce((sum, { problems }) => sum + problems.length, 0);
  const passed = directories.reduce((sum, { checks }) => sum + checks, 0) - failed;
  terminal.say(json ? JSON.stringify({ passed, failed, directories }) : `${passed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

function dump(folder: string, json: boolean, terminal: Terminal): number {
  const member = isFolder(join(folder, 'wal')) ? folder : join(folder, 'member');
  if (!isFolder(join(member, 'wal'))) throw new UsageError(`no wal/ in ${folder}`);
  const lines = dumpLog(diskOf(filesOf(member)));
  if (json) terminal.say(JSON.stringify({ path: member, lines }));
  else for (const line of lines) terminal.say(line);
  return 0;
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

function checksOf(folder: string): readonly { readonly what: string; readonly problem: string | undefined }[] {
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
      for (const name of readdirSync(path)) {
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
