/** `etcdutl snapshot status` and `restore`, which work on files and need no running member. */
import { bytesOfText } from '../../bytes.ts';
import { checkOwnEntry, found, StartError } from '../../host/bootstrap.ts';
import { emptyReplica, restoredDirectory } from '../../host/data-directory.ts';
import { FileError } from '../../host/files.ts';
import type { EtcdHost } from '../../host/host.ts';
import { decodeBackup } from '../../replica/backup.ts';
import { CLUSTER_VERSION, VERSION } from '../../server/config.ts';
import { field } from '../etcdctl/answers.ts';
import { Cli, EXIT, Failure, refuseOmittedFlag } from '../etcdctl/cli.ts';
import { printRows, sizeText } from '../etcdctl/endpoints.ts';
import { type CommandLine, type Flag, FlagProblem, readFlags } from '../etcdctl/flags.ts';
import { UsageError } from '../options.ts';
import type { Process } from '../world.ts';
import { bootstrapOf, identityOf } from './etcd-flags.ts';

const IDENTITY_FLAGS = ['name', 'data-dir', 'initial-cluster', 'initial-cluster-token', 'initial-advertise-peer-urls'];

export const RESTORE_FLAGS: readonly Flag[] = [
  ...IDENTITY_FLAGS.map((name): Flag => ({ name, kind: 'text' })),
  { name: 'bump-revision', kind: 'number', fallback: '0' },
  { name: 'mark-compacted', kind: 'bool' },
  { name: 'skip-hash-check', kind: 'bool' },
];
const OMITTED_FLAGS: readonly string[] = ['wal-dir', 'initial-memory-map-size'];
const GLOBAL_FLAGS: readonly Flag[] = [
  { name: 'write-out', short: 'w', kind: 'text', fallback: 'simple' },
  { name: 'help', short: 'h', kind: 'bool' },
];
const USAGE = [
  'Usage:',
  '  etcdutl snapshot status FILE [-w simple|table|json|fields]',
  `  etcdutl snapshot restore FILE ${RESTORE_FLAGS.map(({ name }) => `[--${name}]`).join(' ')}`,
  '  etcdutl version',
].join('\n');

export function etcdutl(process: Process, host: EtcdHost): number {
  try {
    run(new Cli(process, commandLineOf(process)), host);
    return 0;
  } catch (error) {
    const isKnown = [Failure, FlagProblem, StartError, FileError, UsageError].some((kind) => error instanceof kind);
    if (!isKnown || !(error instanceof Error)) throw error;
    process.stderr.writeLine(bytesOfText(`Error: ${error.message}`));
    return error instanceof Failure ? error.exit : EXIT.error;
  }
}

function commandLineOf({ args }: Process): CommandLine {
  try {
    return readFlags(args, [...RESTORE_FLAGS, ...GLOBAL_FLAGS]);
  } catch (error) {
    refuseOmittedFlag(error, OMITTED_FLAGS);
    throw error;
  }
}

function run(cli: Cli, host: EtcdHost): void {
  const [command = 'help', subcommand, ...files] = cli.args;
  if (command === 'version') return cli.line(`etcdutl version: ${VERSION}\nAPI version: ${CLUSTER_VERSION.replace(/\.\d+$/, '')}`);
  if (command === 'help' || cli.flags.is('help') || (command === 'snapshot' && subcommand === undefined)) return cli.line(USAGE);
  if (command !== 'snapshot' || (subcommand !== 'status' && subcommand !== 'restore')) {
    const name = command === 'snapshot' ? `snapshot ${subcommand}` : command;
    throw new Failure(EXIT.feature, `etcdutl ${name} is not simulated; only snapshot status and snapshot restore are`);
  }
  const [file] = files;
  if (file === undefined || files.length > 1) throw new Failure(EXIT.args, `snapshot ${subcommand} requires exactly one argument`);
  if (subcommand === 'restore') return restore(cli, host, file);
  const foreign = RESTORE_FLAGS.find(({ name }) => cli.flags.has(name));
  if (foreign !== undefined) throw new FlagProblem(`unknown flag: --${foreign.name}`);
  status(cli, host, file);
}

function open({ files }: EtcdHost, path: string) {
  const kind = files.kindOf(path);
  if (kind !== 'file')
    throw new Failure(EXIT.error, `open ${path}: ${kind === undefined ? 'no such file or directory' : 'is a directory'}`);
  const backup = decodeBackup(files.read(path));
  const replica = emptyReplica();
  if (backup === undefined || !replica.restore(backup.state)) throw new Failure(EXIT.error, `${path}: invalid database`);
  return { ...backup, replica };
}

function status(cli: Cli, host: EtcdHost, file: string): void {
  const { hash, size, replica } = open(host, file);
  host.notes.add('backup-format');
  host.notes.add('database-size');
  const { revision } = replica.store;
  const keys = replica.store.range({ key: '\0', rangeEnd: '\0' }).length;
  if (cli.format !== cli.flags.text('write-out')) throw new Failure(EXIT.feature, 'unsupported output format');
  if (cli.format === 'json') return cli.line(JSON.stringify({ hash, revision, totalKey: keys, totalSize: size, version: CLUSTER_VERSION }));
  if (cli.format !== 'fields') {
    const row = [hash.toString(16), String(revision), String(keys), sizeText(size), CLUSTER_VERSION];
    return printRows(cli, ['hash', 'revision', 'total keys', 'total size', 'version'], [row]);
  }
  for (const [name, value] of Object.entries({ Hash: hash, Revision: revision, Keys: keys, Size: size, Version: CLUSTER_VERSION }))
    field(cli, name, value);
}

/** Flags that are omitted come from the machine's last start, as for `etcd`. */
function restore(cli: Cli, host: EtcdHost, file: string): void {
  const { flags } = cli;
  const { config, files, launcher, time } = host;
  const bump = flags.number('bump-revision');
  if (bump < 0 || bump > Number.MAX_SAFE_INTEGER / 2) throw new Failure(EXIT.args, '--bump-revision is out of range');
  if (bump > 0 !== flags.is('mark-compacted')) throw new Failure(EXIT.args, '--mark-compacted required if --revision-bump > 0');
  const given = new Map(IDENTITY_FLAGS.flatMap((name) => (flags.has(name) ? [[name, flags.text(name)] as const] : [])));
  const identity = identityOf(given, launcher.settings);
  const { name, dataDir } = identity;
  const bootstrap = bootstrapOf(given, identity);
  // Unlike etcd, etcdutl does not derive the initial cluster from --name: its only member is always called "default".
  const hasDefaultCluster = given.has('name') && !given.has('initial-cluster');
  checkOwnEntry(identity, hasDefaultCluster ? [{ name: 'default', peerUrls: identity.peerUrls }] : bootstrap.members);
  const membership = found(config.id, name, bootstrap);
  if (files.kindOf(dataDir) !== undefined) throw new Failure(EXIT.error, `data-dir "${dataDir}" not empty or could not be read`);
  const { replica } = open(host, file);
  if (flags.is('skip-hash-check')) host.notes.add('skip-hash-check');
  host.notes.add('recovered-log');
  const unique = `${config.id}-${time}-${dataDir}`;
  files.createDataDirectory(dataDir, restoredDirectory(config, { replica, membership, bump, unique }));
  cli.line(bytesOfText(`etcdutl: restored ${file} at revision ${replica.store.revision} into the data directory ${dataDir}`));
}
