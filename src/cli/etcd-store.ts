/** The parts of `flotilla wal` that read an etcd member's store: from a snapshot file, a database, a directory or an archive. */
import {
  bytesOfText,
  defaultRevision,
  FileError,
  type KeyPage,
  listKeys,
  type OpenedSources,
  openSources,
  type RealStore,
  type Stage,
} from '#features/etcd/core/index.ts';
import { ETCD_WORDS } from '#features/etcd/text/index.ts';
import { bytesText, factsOf, idText, printable, problemText, warningsOf } from '#features/etcd/view/index.ts';
import { INPUT_WORDS, InputError, type Source } from '#input';
import { sourcesOfPaths } from '#input/node';
import { CommandError, columns } from './command.ts';
import type { Terminal } from './terminal.ts';

const WORDS = ETCD_WORDS.en;
/** Bytes of a value in the text output. */
const SHOWN_BYTES = 200;

interface KeyOptions {
  readonly prefix: string;
  /** Undefined: the newest. */
  readonly revision: number | undefined;
  readonly limit: number;
  readonly json: boolean;
}

/** Runs `work`, and reports files that cannot be read in one sentence. */
export async function reportingFiles<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof FileError) throw new CommandError(problemText(WORDS.realLog, error.problem));
    throw error instanceof InputError ? new CommandError(INPUT_WORDS.en.problem(error.problem)) : error;
  }
}

export function openStore(paths: readonly string[], terminal: Terminal): Promise<OpenedSources> {
  const onProgress = (stage: Stage, done: number, total: number) =>
    terminal.progress?.(progressText(WORDS.storeFiles.stage[stage], done, total));
  const spool = async (stdin: AsyncIterable<Uint8Array>) => (await sourcesOfPaths(['-'], { stdin }))[0] as Source;
  return reportingFiles(async () => openSources(await sourcesOfPaths(paths), { onProgress, spool }));
}

function progressText(what: string, done: number, total: number): string {
  return `${what} ${Math.floor((100 * done) / total)}%`;
}

/** Returns the first damage in the files, as a sentence. */
export function damageOf({ problems: [problem], inputProblems: [inputProblem], database }: OpenedSources): string | undefined {
  if (problem !== undefined) return problemText(WORDS.realLog, problem);
  if (inputProblem !== undefined) return INPUT_WORDS.en.problem(inputProblem);
  return database?.hasDamagedMeta ? WORDS.storeFiles.damagedMeta : undefined;
}

/** `flotilla wal keys`. Returns 1 if a file is damaged or the newest store is unknown. */
export async function printKeys(paths: readonly string[], options: KeyOptions, terminal: Terminal): Promise<number> {
  const opened = await openStore(paths, terminal);
  const { store, log } = opened;
  const warnings = [...opened.inputProblems.map(INPUT_WORDS.en.problem), ...warningsOf(WORDS, opened)];
  if (store === undefined) throw new CommandError(warnings.join('\n'));
  const committed = Math.max(log?.commit ?? 0, opened.database?.consistentIndex ?? 0);
  const uncertain = opened.limitation === undefined ? log?.writes.find(({ entry }) => entry.index > committed) : undefined;
  if (uncertain !== undefined)
    warnings.push(`The log does not show that the entries from ${uncertain.entry.index} on were committed. They are included.`);
  const { prefix, limit, json, revision = defaultRevision(store) } = options;
  if (revision < store.oldestRevision || revision > store.revision) {
    throw new CommandError(`--rev ${revision}: ${WORDS.storeFiles.badRevision(store.oldestRevision, store.revision)}`);
  }
  const query = { revision, prefix: bytesOfText(prefix), limit, valueBytes: json ? Number.POSITIVE_INFINITY : SHOWN_BYTES };
  const progress = (done: number, total: number) => terminal.progress?.(progressText(WORDS.storeFiles.searching, done, total));
  const page = await reportingFiles(() => listKeys(store, query, progress));
  if (json) terminal.say(JSON.stringify({ ...storeJson(opened, store), readRevision: revision, ...keysJson(page), warnings }));
  else {
    for (const warning of warnings) terminal.complain(warning);
    for (const line of [...storeLines(opened, store), '', ...keyLines(page, revision)]) terminal.say(line);
  }
  return damageOf(opened) === undefined && opened.limitation === undefined ? 0 : 1;
}

function storeJson({ database, log, unused }: OpenedSources, { revision, oldestRevision, leases, alarms }: RealStore) {
  return {
    revision,
    oldestRevision,
    consistentIndex: database?.consistentIndex ?? null,
    lastIndex: log?.steps.at(-1)?.index ?? null,
    leases: leases.map(({ id, ttl }) => ({ id: idText(id), ttl })),
    alarms: alarms.map(({ alarm, memberId }) => ({ alarm, member: idText(memberId) })),
    skipped: unused,
  };
}

/** Keys and values are in base64, as in the output of `etcdctl get -w json`. */
function keysJson({ keys, count }: KeyPage) {
  const kvs = keys.map(({ key, value, createRevision, modRevision, version, lease }) => {
    return { key: btoa(key), value: btoa(value), createRevision, modRevision, version, lease: lease === 0n ? null : idText(lease) };
  });
  return { count, kvs };
}

function storeLines({ database, log, unused }: OpenedSources, { leases, alarms }: RealStore): readonly string[] {
  const { storeFiles: words } = WORDS;
  const facts =
    database === undefined ? [] : factsOf(WORDS, database).map(([label, value]) => [label, value.replaceAll('\n', ', ')] as const);
  return [
    ...(database === undefined ? [] : [`${words.facts} ${database.file.name}`, columns(facts)]),
    ...(log === undefined ? [] : [`Log: entries ${log.steps[0]?.index} to ${log.steps.at(-1)?.index} of member ${idText(log.member)}`]),
    ...(unused.length === 0 ? [] : [words.skipped(unused.join(', '))]),
    ...alarms.map(({ alarm, memberId }) => `Alarm: ${alarm} ${idText(memberId)}`),
    words.leases(leases.length),
    ...leases.map(({ id, ttl }) => `  ${words.lease(idText(id), ttl)}`),
  ];
}

function keyLines({ keys, count }: KeyPage, revision: number): readonly string[] {
  const lines = keys.map(({ key, value, valueSize, createRevision, modRevision, version, lease }) => {
    const shown = valueSize > value.length ? `${printable(value)}… (${bytesText(valueSize)})` : printable(value);
    const leased = lease === 0n ? '' : `, lease ${idText(lease)}`;
    return `  ${printable(key)} = ${shown}   (created ${createRevision}, modified ${modRevision}, version ${version}${leased})`;
  });
  const more = count > keys.length ? [`  ${count - keys.length} more; use --prefix or --limit`] : [];
  return [`${WORDS.storeFiles.keys(revision)}: ${count}`, ...lines, ...more];
}
