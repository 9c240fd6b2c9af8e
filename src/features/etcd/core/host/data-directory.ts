/** The metadata of a data directory, and the two ways to found a new cluster from existing data: a restore and --force-new-cluster. */
import { CLUSTER_ID, type DataIdentity, type NodeConfig } from '#node';
import { decodeConfChange, EMPTY_CONF_STATE, type Index, type Term } from '#raft';
import { crc32c, Disk, encodeMetadata, recover, saveSnapshotFile, WAL } from '#wal';
import { bytesOfText } from '../bytes.ts';
import type { Member } from '../replica/members.ts';
import { Replica } from '../replica/replica.ts';
import { type Founder, type Membership, StartError } from './bootstrap.ts';
import { readJson, writeJson } from './files.ts';
import type { Settings } from './settings.ts';

export const INFO_FILE = 'info/member';
/** The last applied index. etcd keeps it in its database, where it can be ahead of the commit index in the log. */
export const APPLIED_FILE = 'info/applied';

export interface DataInfo extends Membership, DataIdentity {
  /** Set until the first start after a restore or --force-new-cluster. */
  readonly recovered?: { readonly by: 'restore' | 'force-new-cluster'; readonly revision: number } | undefined;
}

/** Leases are only copied here, so their shortest TTL does not matter. */
export const emptyReplica = (): Replica => new Replica({ shortestTtl: 1 });

/** A restored lineage ends with the checksum of its backup. etcd does not compare backups, so members with different ones form one cluster. */
const CHECKSUM = /@[\da-f-]+/;

export const historyOf = (lineage: string): string => lineage.replace(CHECKSUM, '@');

export const backupOf = (lineage: string): string | undefined => CHECKSUM.exec(lineage)?.[0];

interface Restore {
  readonly replica: Replica;
  readonly membership: Membership;
  /** Revisions to add. They are marked as compacted. */
  readonly bump: number;
  /** Makes the ID of the directory unique. */
  readonly unique: string;
}

/** Returns a disk with the restored data directory. All members that restore with the same flags form one cluster, whichever backup each has. */
export function restoredDirectory(config: NodeConfig, { replica, membership, bump, unique }: Restore): Disk {
  const { store } = replica;
  const { revision } = store;
  if (bump > 0) {
    store.revision += bump;
    store.compact(store.revision);
  }
  const members = membership.founders.map(memberOf);
  replica.members.restore({ members, removed: [], highestNode: Math.max(...members.map(({ node }) => node)) });
  replica.applied = members.length;
  const state = replica.encode();
  const lineage = `${membership.clusterId}@${crc32c(0, state, 0, state.length).toString(16)}`;
  const info: DataInfo = { ...membership, lineage, directory: unique, founders: [], recovered: { by: 'restore', revision } };
  return directoryFrom(config, info, replica, 1);
}

/**
 * Returns a disk with the committed state of the data directory at the root of `disk`, in a cluster of this member alone. The member keeps
 * its ID and the cluster's.
 */
export function forcedDirectory(config: NodeConfig, disk: Disk, old: DataInfo, settings: Settings, unique: string): Disk {
  const found = recover(disk, { segmentBytes: config.segmentBytes });
  if (!found.ok) throw new StartError(`failed to read WAL: ${found.failure.text}`);
  const replica = emptyReplica();
  if (found.snapshot?.data !== undefined && !replica.restore(found.snapshot.data)) throw new StartError('failed to recover from snapshot');
  const commit = Math.max(found.hardState.commit, readJson<Index>(disk, APPLIED_FILE) ?? 0);
  for (const entry of found.entries.filter(({ index }) => index <= commit)) {
    const change = entry.type === 'EntryNormal' ? undefined : decodeConfChange(entry);
    if (change === undefined) replica.apply(entry.data, entry.index);
    else replica.applyConfChange(change, entry.index);
  }
  const { members, removed, highestNode } = replica.members.image();
  const fresh = memberOf({ id: old.member, node: config.id, name: settings.name, peerUrls: settings.peerUrls });
  const own = members.find(({ id }) => id === fresh.id) ?? fresh;
  // etcd removes all other members and does not promote this one.
  if (own.isLearner) throw new StartError('panic: removed all voters');
  const gone = [...removed, ...members.map(({ id }) => id)].filter((id) => id !== own.id);
  replica.members.restore({ members: [own], removed: gone, highestNode });
  replica.applied += 1;
  const info: DataInfo = {
    ...old,
    directory: unique,
    lineage: `${old.lineage}/${unique}`,
    initial: { ...EMPTY_CONF_STATE, voters: [config.id] },
    founders: [],
    recovered: { by: 'force-new-cluster', revision: replica.store.revision },
  };
  return directoryFrom(config, info, replica, Math.max(1, found.hardState.term));
}

/** A log that begins with a snapshot of the replica. */
function directoryFrom({ id, segmentBytes }: NodeConfig, info: DataInfo, replica: Replica, term: Term): Disk {
  const disk = new Disk();
  const made = WAL.create(disk, { segmentBytes, metadata: encodeMetadata({ nodeId: id, clusterId: CLUSTER_ID }) });
  if (!made.ok) throw new Error('an empty disk has a log');
  const metadata = { confState: info.initial, index: replica.applied, term };
  saveSnapshotFile(disk, { data: replica.encode(), metadata });
  made.wal.saveSnapshot(metadata, 'received');
  made.wal.save({ term, vote: 0, commit: replica.applied }, []);
  disk.sync();
  writeJson(disk, INFO_FILE, info);
  return disk;
}

function memberOf({ id, node, name, peerUrls }: Founder): Member {
  return { id: BigInt(`0x${id}`), node, name: bytesOfText(name), peerUrls: peerUrls.map(bytesOfText), isLearner: false, clientUrls: [] };
}
