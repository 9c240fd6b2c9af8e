/** etcdctl 3.6: its commands, and how a command line finds one. What is printed is equal to the real one's, letter for letter. */
import { latin1Bytes } from '#common';
import { bytesOfText } from '../../bytes.ts';
import { FileError } from '../../host/files.ts';
import { CLUSTER_VERSION, VERSION } from '../../server/config.ts';
import type { Task } from '../../server/task.ts';
import type { Process } from '../world.ts';
import { Cli, EXIT, expectAnswer, Failure, GLOBAL_FLAGS, OMITTED_GLOBAL_FLAGS, refuseOmittedFlag } from './cli.ts';
import * as endpoints from './endpoints.ts';
import { type CommandLine, type Flag, FlagProblem, problemWith, readFlags } from './flags.ts';
import * as keys from './keys.ts';
import * as leases from './leases.ts';
import * as sessions from './lock-elect.ts';
import * as members from './members.ts';
import { TXN_FLAGS, txn } from './txn.ts';
import { printUsage } from './usage.ts';
import { WATCH_FLAGS, watch } from './watch.ts';

export interface Command {
  readonly summary: string;
  readonly flags?: readonly Flag[];
  /** The flags of the real command that are not simulated. */
  readonly omittedFlags?: readonly string[];
  readonly run?: (cli: Cli) => Task<void>;
  readonly commands?: Commands;
}

export interface Commands {
  readonly [name: string]: Command;
}

const NO_USERS = 'users, roles and authentication are not simulated';
const LEFT_OUT = 'this command is not simulated';
const NO_TLS = 'TLS is not simulated; use http:// endpoints without certificates';

/** Each flag, the value that asks for nothing, and why other values are refused. */
const UNSUPPORTED_FLAGS = [
  ['user', '', NO_USERS],
  ['password', '', NO_USERS],
  ['cacert', '', NO_TLS],
  ['cert', '', NO_TLS],
  ['key', '', NO_TLS],
  ['insecure-transport', 'true', NO_TLS],
  ['insecure-skip-tls-verify', 'false', NO_TLS],
  ['insecure-discovery', 'true', NO_TLS],
  ['discovery-srv', '', 'DNS discovery is not simulated'],
  ['discovery-srv-name', '', 'DNS discovery is not simulated'],
] as const;

/** In the order in which etcdctl suggests them. */
export const COMMANDS: Commands = {
  get: { summary: 'Gets the key or a range of keys', flags: keys.GET_FLAGS, omittedFlags: keys.OMITTED_GET_FLAGS, run: keys.get },
  put: { summary: 'Puts the given key into the store', flags: keys.PUT_FLAGS, run: keys.put },
  del: { summary: 'Removes the specified key or range of keys', flags: keys.DEL_FLAGS, run: keys.del },
  txn: { summary: 'Processes all the requests in one transaction', flags: TXN_FLAGS, run: txn },
  compaction: { summary: 'Compacts the event history in etcd', flags: keys.COMPACTION_FLAGS, run: keys.compaction },
  alarm: {
    summary: 'Alarm related commands',
    commands: {
      disarm: { summary: 'Disarms all alarms', run: endpoints.disarm },
      list: { summary: 'Lists all alarms', run: endpoints.listAlarms },
    },
  },
  defrag: { summary: 'Defragments the storage of the etcd members', flags: [endpoints.CLUSTER_FLAG], run: endpoints.defrag },
  endpoint: {
    summary: 'Endpoint related commands',
    commands: {
      health: { summary: 'Checks the healthiness of endpoints', flags: [endpoints.CLUSTER_FLAG], run: endpoints.health },
      status: { summary: 'Prints out the status of endpoints', flags: [endpoints.CLUSTER_FLAG], run: endpoints.status },
      hashkv: { summary: 'Prints the KV history hash for each endpoint', flags: endpoints.HASH_FLAGS, run: endpoints.hashKv },
    },
  },
  'move-leader': { summary: 'Transfers leadership to another etcd cluster member', run: endpoints.moveLeader },
  watch: { summary: 'Watches events stream on keys or prefixes', flags: WATCH_FLAGS, run: watch },
  version: { summary: 'Prints the version of etcdctl', run: version },
  lease: {
    summary: 'Lease related commands',
    commands: {
      grant: { summary: 'Creates leases', run: leases.grant },
      revoke: { summary: 'Revokes leases', run: leases.revoke },
      timetolive: { summary: 'Get lease information', flags: leases.TIME_TO_LIVE_FLAGS, run: leases.timeToLive },
      list: { summary: 'List all active leases', run: leases.list },
      'keep-alive': { summary: 'Keeps leases alive (renew)', flags: leases.KEEP_ALIVE_FLAGS, run: leases.keepAlive },
    },
  },
  member: {
    summary: 'Membership related commands',
    commands: {
      add: { summary: 'Adds a member into the cluster', flags: members.ADD_FLAGS, run: members.add },
      remove: { summary: 'Removes a member from the cluster', run: members.remove },
      update: { summary: 'Updates a member in the cluster', flags: members.UPDATE_FLAGS, run: members.update },
      promote: { summary: 'Promotes a non-voting member in the cluster', run: members.promote },
      list: { summary: 'Lists all members in the cluster', flags: members.LIST_FLAGS, run: members.list },
    },
  },
  snapshot: {
    summary: 'Manages etcd node snapshots (status and restore are commands of etcdutl)',
    commands: { save: { summary: 'Stores an etcd node backend snapshot to a given file', run: saveSnapshot } },
  },
  'make-mirror': leftOut(LEFT_OUT),
  lock: { summary: 'Acquires a named lock', flags: sessions.LOCK_FLAGS, run: sessions.lock },
  elect: { summary: 'Observes and participates in leader election', flags: sessions.ELECT_FLAGS, run: sessions.elect },
  auth: leftOut(NO_USERS),
  user: leftOut(NO_USERS),
  role: leftOut(NO_USERS),
  check: leftOut(LEFT_OUT),
  completion: leftOut(LEFT_OUT),
  downgrade: leftOut(LEFT_OUT),
  help: { summary: 'Help about any command' },
};

export function* etcdctl(process: Process): Task<number> {
  const { stderr } = process;
  try {
    yield* runCommand(process);
    return 0;
  } catch (error) {
    if (error instanceof FlagProblem) {
      stderr.writeLine(`Error: ${bytesOfText(error.message)}`);
      return EXIT.error;
    }
    if (!(error instanceof Failure)) throw error;
    if (error.message !== '') stderr.writeLine(`Error: ${bytesOfText(error.message)}`);
    return error.exit;
  }
}

/** The commands of the v2 etcdctl for directories. */
const DIRECTORY_COMMANDS: readonly (string | undefined)[] = ['ls', 'mkdir', 'rmdir', 'setdir', 'updatedir'];

function* runCommand(process: Process): Task<void> {
  if (DIRECTORY_COMMANDS.includes(process.args[firstArgument(process.args)])) process.world.host?.notes.add('no-directories');
  const { path, command, words } = find(process.args);
  let line: CommandLine;
  try {
    line = readFlags(words, [...(command.flags ?? []), ...GLOBAL_FLAGS], environment(process));
  } catch (error) {
    refuseOmittedFlag(error, [...(command.omittedFlags ?? []), ...OMITTED_GLOBAL_FLAGS]);
    usage(process, path, command);
    throw error;
  }
  if (command.run === undefined || line.flags.is('help')) return usage(process, path, command);
  refuseUnsupported(process, line);
  yield* command.run(new Cli(process, line));
}

interface Found {
  /** Its name, with those of the commands around it. */
  readonly path: string;
  readonly command: Command;
  /** What is left of the line. */
  readonly words: readonly string[];
}

const ROOT: Command = { summary: 'A simple command line client for etcd3.', commands: COMMANDS };

/** A command is found by its name, or by the beginning of one if there is no other. */
function find(line: readonly string[]): Found {
  let found: Found = { path: 'etcdctl', command: ROOT, words: line };
  while (found.command.commands !== undefined) {
    const at = firstArgument(found.words);
    const word = found.words[at];
    if (word === undefined) break;
    const { commands } = found.command;
    const names = Object.keys(commands).filter((name) => name.startsWith(word));
    const name = names.includes(word) ? word : names.length === 1 ? names[0] : undefined;
    if (name === undefined && found.command === ROOT) {
      const hint = `${suggestions(word)}\nRun 'etcdctl --help' for usage.`;
      throw new Failure(EXIT.error, `unknown command ${JSON.stringify(word)} for "etcdctl"${hint}`);
    }
    if (name === undefined) break;
    found = { path: `${found.path} ${name}`, command: commands[name] as Command, words: found.words.toSpliced(at, 1) };
  }
  return found;
}

/** Commands that may have been meant: they begin so, or are two letters off at most. */
function suggestions(word: string): string {
  const found = Object.keys(COMMANDS).filter((name) => name.startsWith(word.toLowerCase()) || distance(name, word.toLowerCase()) <= 2);
  return found.length === 0 ? '' : `\n\nDid you mean this?\n${found.map((name) => `\t${name}\n`).join('')}`;
}

/** Letters to add, to take away or to change. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (const [i, letter] of [...a].entries()) {
    const next = [i + 1];
    for (const [j, other] of [...b].entries()) {
      next.push(Math.min((row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1, (row[j] ?? 0) + (letter === other ? 0 : 1)));
    }
    row = next;
  }
  return row[b.length] ?? 0;
}

/** Place of the first word that is neither empty nor a flag nor a flag's value; -1 if there is none. */
function firstArgument(words: readonly string[]): number {
  for (let at = 0; at < words.length; at++) {
    const word = words[at] as string;
    if (word === '') continue;
    if (!word.startsWith('-')) return at;
    const flag = GLOBAL_FLAGS.find(({ name, short }) => word === `--${name}` || word === `-${short}`);
    // What is not known is taken for a flag with a value.
    if (flag?.kind !== 'bool' && /^(--[^=]+|-.)$/.test(word)) at += 1;
  }
  return -1;
}

/** Flags that are set as variables: ETCDCTL_ENDPOINTS for --endpoints. What cannot be read is passed over. */
function environment({ env }: Process): ReadonlyMap<string, string> {
  const given = GLOBAL_FLAGS.flatMap(({ name, kind }) => {
    const value = env.get(`ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`) ?? '';
    return value === '' || problemWith(kind, value) !== undefined ? [] : [[name, value] as const];
  });
  return new Map(given);
}

function usage({ stdout }: Process, path: string, { summary, flags, commands = {} }: Command): void {
  const names = Object.entries(commands).map(([name, each]) => [name, each.summary] as const);
  printUsage(stdout, `${path} - ${summary}`, flags, names);
}

// biome-ignore lint/correctness/useYield: it has nothing to wait for.
function* version(cli: Cli): Task<void> {
  cli.line(`etcdctl version: ${VERSION}`);
  cli.line(`API version: ${CLUSTER_VERSION.replace(/\.\d+$/, '')}`);
}

function* saveSnapshot(cli: Cli): Task<void> {
  const [path] = cli.args;
  if (path === undefined || cli.args.length !== 1) throw new Failure(EXIT.args, 'snapshot save expects one argument <filename>');
  if (cli.endpoints.length > 1)
    throw new Failure(EXIT.interrupted, `snapshot must be requested to one selected node, not multiple [${cli.endpoints.join(' ')}]`);
  const { file } = expectAnswer(yield* cli.client().call({ type: 'snapshot', request: {} }), EXIT.interrupted);
  try {
    const files = cli.process.world.host?.files;
    if (files === undefined) throw new FileError('Read-only file system');
    files.write(path, latin1Bytes(file));
  } catch (error) {
    throw error instanceof FileError ? new Failure(EXIT.interrupted, `could not open ${path} (${error.message})`) : error;
  }
  cli.process.world.host?.notes.add('backup-format');
  cli.line(`Snapshot saved at ${bytesOfText(path)}`);
  cli.line(`Server version ${CLUSTER_VERSION}`);
}

/** A command must not appear to work with credentials, encryption or an API version that it has not used. */
function refuseUnsupported({ env }: Process, { flags }: CommandLine): void {
  if (env.get('ETCDCTL_API') === '2')
    throw new Failure(EXIT.feature, 'ETCDCTL_API=2: the v2 API is not simulated, and etcd 3.6 has removed it');
  for (const [name, harmless, reason] of UNSUPPORTED_FLAGS) {
    if (flags.has(name) && flags.text(name) !== harmless) throw new Failure(EXIT.feature, `--${name}: ${reason}`);
  }
}

function leftOut(summary: string): Command {
  return {
    summary,
    // biome-ignore lint/correctness/useYield: it has nothing to wait for.
    *run() {
      throw new Failure(EXIT.feature, summary);
    },
  };
}
