/** The state that a restart would recover after a power failure. Recovery itself computes it, and ordinary records then extend the result. */
import { foreignDisk, logFailure, type NodeConfig, type NodeFailure, withIndexLimit } from '#node';
import type { Entry, EntryId, HardState, Rules } from '#raft';
import { type Disk, type GroupLog, type RecordContent, recover, SharedLog } from '#wal';

/** A log as a linked list from its end, so that the logs of successive steps share their entries. */
interface EntryLink {
  readonly entry: Entry;
  readonly previous: EntryLink | undefined;
}

export interface SurvivingLog {
  readonly state: HardState;
  readonly snapshot: EntryId;
  readonly last: EntryLink | undefined;
}

export interface Survivors {
  /** By region; a single Raft group is region 1. */
  readonly logs: ReadonlyMap<number, SurvivingLog>;
  /** Why the node would refuse to start. */
  readonly failure?: NodeFailure;
}

const EMPTY_LOG: SurvivingLog = { state: { term: 0, vote: 0, commit: 0 }, snapshot: { term: 0, index: 0 }, last: undefined };
export const NO_SURVIVORS: Survivors = { logs: new Map() };

export function survivingLog({ logs }: Survivors, region: number): SurvivingLog {
  return logs.get(region) ?? EMPTY_LOG;
}

/** Returns the last entries after the snapshot, oldest first. */
export function lastEntries({ last, snapshot }: SurvivingLog, limit: number): readonly Entry[] {
  const entries: Entry[] = [];
  for (let link = last; link !== undefined && link.entry.index > snapshot.index && entries.length < limit; link = link.previous)
    entries.push(link.entry);
  return entries.reverse();
}

/** Runs recovery on a copy of the durable bytes. */
export function recoverSurvivors(disk: Disk, { id, segmentBytes }: NodeConfig, rules: Rules, isShared: boolean): Survivors {
  const copy = disk.afterCrash({ keep: 0, tornBytes: 0 });
  const found = isShared
    ? SharedLog.open(copy, { segmentBytes, rules, metadata: undefined })
    : withIndexLimit(recover(copy, { segmentBytes, rules }));
  if (!found.ok) return found.failure.kind === 'no-log' ? NO_SURVIVORS : { ...NO_SURVIVORS, failure: logFailure(found.failure) };
  if ('log' in found) return { logs: new Map(found.log.regions().map((region) => [region, linked(found.log.of(region))])) };
  const failure = foreignDisk(id, found.metadata);
  return failure === undefined ? { logs: new Map([[1, linked(found)]]) } : { ...NO_SURVIVORS, failure };
}

/** Adds a record that has become durable. Returns undefined if only recovery can tell its effect. */
export function withRecord(survivors: Survivors, content: RecordContent | undefined): Survivors | undefined {
  if (content === undefined || survivors.failure !== undefined) return undefined;
  if (content.type !== 'batch') {
    const log = logWithRecord(survivingLog(survivors, 1), content);
    return log && { logs: new Map(survivors.logs).set(1, log) };
  }
  const logs = new Map(survivors.logs);
  for (const { region, hardState, snapshot, entries, replicaRecord } of content.parts) {
    const log = logs.get(region) ?? EMPTY_LOG;
    const last = entries.reduce(append, snapshot === undefined ? log.last : undefined);
    logs.set(
      region,
      replicaRecord?.isGone ? EMPTY_LOG : { state: hardState ?? log.state, snapshot: snapshot?.metadata ?? log.snapshot, last },
    );
  }
  return { logs };
}

function logWithRecord(log: SurvivingLog, content: RecordContent): SurvivingLog | undefined {
  const { term, commit } = log.state;
  const lastIndex = log.last?.entry.index ?? log.snapshot.index;
  switch (content.type) {
    case 'entry': {
      const { entry } = content;
      const last = append(log.last, entry);
      const follows = entry.index > commit && entry.index <= lastIndex + 1 && entry.term >= (last?.previous?.entry.term ?? 0);
      return follows ? { ...log, last } : undefined;
    }
    case 'state': {
      const { state } = content;
      return state.term >= term && state.commit >= commit && state.commit <= lastIndex ? { ...log, state } : undefined;
    }
    case 'snapshot': {
      const { snapshot } = content;
      const isOfThisLog = snapshot.index <= commit && upTo(log.last, snapshot.index)?.entry.term === snapshot.term;
      return isOfThisLog && snapshot.index > log.snapshot.index ? { ...log, snapshot } : undefined;
    }
    default:
      return log;
  }
}

function linked({ hardState, snapshot, entries }: GroupLog): SurvivingLog {
  return { state: hardState, snapshot: snapshot?.metadata ?? EMPTY_LOG.snapshot, last: entries.reduce(append, undefined) };
}

function append(last: EntryLink | undefined, entry: Entry): EntryLink | undefined {
  return { entry, previous: upTo(last, entry.index - 1) };
}

function upTo(last: EntryLink | undefined, index: number): EntryLink | undefined {
  let link = last;
  while (link !== undefined && link.entry.index > index) link = link.previous;
  return link;
}
