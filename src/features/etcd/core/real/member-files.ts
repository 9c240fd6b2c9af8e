/** Opens what an operator has of one etcd member: a snapshot file, a database, WAL segments, or a database with its segments. */
import type { Replica } from '../replica/replica.ts';
import { isBoltFile } from './bbolt.ts';
import { type Database, openDatabase } from './database.ts';
import { FileError, type FileProblem, type Progress, type ReadableFile } from './files.ts';
import type { RealStore } from './listing.ts';
import { isSegment, type RealLog, readRealLog } from './log.ts';
import { partialReplica } from './partial-replica.ts';
import { type RealRun, replaying, startsEmpty } from './replay.ts';

export type Stage = 'unpacking' | 'database' | 'log' | 'replay';

/** Why the store after the log's last entry is unknown, or was not taken from the log. */
type Limitation =
  /** There is no database, and the log starts after entry 1. */
  | 'middle'
  /** There is no database, and the member was restored from a snapshot. */
  | 'restored'
  /** Entries between the consistent index and the start of the log are missing. */
  | 'gap'
  /** The database contains entries after the end of the log. */
  | 'ahead'
  /** The database belongs to another cluster, or to another history of this one. */
  | 'foreign'
  /** The entries after the consistent index use too many keys to be replayed. */
  | 'too-many-keys';

export interface MemberFiles {
  /** At least one of `log` and `database` is defined. */
  readonly log: (RealLog & RealRun) | undefined;
  readonly database: Database | undefined;
  /** Undefined if it cannot be known. With a limitation, it is that of the database alone. */
  readonly store: RealStore | undefined;
  readonly limitation: Limitation | undefined;
  /** Damage that left the other part readable. */
  readonly problems: readonly FileProblem[];
  /** Files that were not read. */
  readonly skipped: readonly ReadableFile[];
}

type StageProgress = (stage: Stage, done: number, total: number) => void | Promise<void>;

/** Entries that are applied between two calls of the progress function. */
const BATCH = 32;

/** Throws a FileError if nothing can be shown. */
export async function openMemberFiles(files: readonly ReadableFile[], onProgress?: StageProgress): Promise<MemberFiles> {
  const during = (stage: Stage) => (done: number, total: number) => onProgress?.(stage, done, total);
  const problems: FileProblem[] = [];
  const databaseFile = await databaseAmong(files);
  const database =
    databaseFile &&
    (await openDatabase(databaseFile, during('database')).catch((error: unknown) => {
      if (!(error instanceof FileError)) throw error;
      problems.push(error.problem);
      return undefined;
    }));
  const skipped = files.filter((file) => file !== databaseFile && !isSegment(file));
  const log = await readRealLog(files, { applied: database?.consistentIndex, progress: during('log') });
  if (log.problem?.code === 'two-members' && database !== undefined) throw new FileError('two-members', log.problem.file);
  if (log.problem !== undefined && (databaseFile === undefined || log.problem.code !== 'no-segment')) problems.push(log.problem);
  if (log.entries.length === 0) {
    const [{ code, file, offset } = { code: 'empty', file: '', offset: 0 } as const] = problems;
    if (database === undefined) throw new FileError(code, file, offset);
    return { log: undefined, database, store: storeOf(database), limitation: undefined, problems, skipped };
  }
  const { run, limitation } = await combine(log, database, during('replay'));
  const { member, cluster, entries, commit, problem, states, parts, isRestored, isShortened } = log;
  return {
    log: { member, cluster, entries, commit, problem, states, parts, isRestored, isShortened, ...run },
    database,
    store: limitation === undefined ? storeAfter(run, database) : database && storeOf(database),
    limitation,
    problems,
    skipped,
  };
}

/** A member's own database is called `db`. Without one, any single bbolt file counts. */
async function databaseAmong(files: readonly ReadableFile[]): Promise<ReadableFile | undefined> {
  const found: ReadableFile[] = [];
  // A received snapshot (`….snap.db`) or a leftover of defragmentation is not the member's state.
  const hasLog = files.some(isSegment);
  for (const file of files) {
    if (isSegment(file) || (hasLog && /^[0-9a-f]{16}\.snap\.db$|^(db\.)?tmp/.test(file.name))) continue;
    // A file that etcd would open as its database is reported as damaged, not as unknown.
    if ((await isBoltFile(file)) || (hasLog && file.name === 'db')) found.push(file);
  }
  const own = found.filter(({ name }) => name === 'db');
  const [first, second] = own.length > 0 ? own : found;
  if (second !== undefined) throw new FileError('two-members', second.name);
  return first;
}

/** Replays the whole log if that gives the database's state, since it shows what every entry did; else replays from the consistent index. */
async function combine(
  log: RealLog,
  database: Database | undefined,
  progress: Progress,
): Promise<{ run: RealRun; limitation?: Limitation }> {
  const replay = async (start?: Replica) => {
    const work = replaying(log, start);
    for (let step = work.next(); ; step = work.next()) {
      if (step.done) return step.value;
      if (step.value % BATCH === 0) await progress(step.value, log.entries.length);
    }
  };
  if (database === undefined)
    return { run: await replay(), ...(!startsEmpty(log) && { limitation: log.isRestored ? 'restored' : 'middle' }) };
  const limitation = mismatchOf(log, database);
  if (startsEmpty(log)) {
    const run = await replay();
    const revision = database.consistentIndex === 0 ? 1 : run.steps[database.consistentIndex - 1]?.revision;
    if (limitation !== undefined) return { run, limitation };
    if (revision === database.revision) return { run };
  }
  const start = limitation === undefined ? await partialReplica(database, log.entries, progress) : undefined;
  return { run: await replay(start), ...(start === undefined && { limitation: limitation ?? 'too-many-keys' }) };
}

function mismatchOf({ entries, member, isRestored }: RealLog, database: Database): Limitation | undefined {
  const { consistentIndex, term, members, removedMembers, isSnapshot } = database;
  const first = entries[0]?.index ?? 1;
  const isListed = members.some(({ id }) => id === member) || removedMembers.includes(member);
  // A member that is still catching up has not applied its own addition.
  const isJoining = entries.some(({ index, type }) => type !== 0 && index > consistentIndex);
  const logTerm = entries[consistentIndex - first]?.term ?? term;
  // The snapshot that a member was restored from has the indexes of the old cluster.
  if ((!isListed && !isJoining) || (term !== undefined && logTerm !== term) || (isRestored && isSnapshot)) return 'foreign';
  if (consistentIndex < first - 1) return 'gap';
  return consistentIndex >= first + entries.length ? 'ahead' : undefined;
}

function storeOf(database: Database): RealStore {
  const { revision, compacted, leases, alarms } = database;
  return { database, changes: [], revision, oldestRevision: Math.max(1, compacted), leases, alarms };
}

function storeAfter({ isWhole, steps, writes, leases, alarms }: RealRun, database: Database | undefined): RealStore {
  const base = isWhole ? undefined : database;
  return {
    database: base,
    changes: writes.flatMap(({ changes }) => changes),
    revision: steps.at(-1)?.revision ?? 1,
    certainRevision: database?.isAuthEnabled ? database.revision : undefined,
    oldestRevision: Math.max(1, base?.compacted ?? 1),
    leases,
    alarms,
  };
}
