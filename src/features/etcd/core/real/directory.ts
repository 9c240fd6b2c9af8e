/**
 * The data directory of a member, as a real etcd starts from it: the whole log from its first entry on, and no database file. On one
 * machine the members listen at the ports of etcd's own Procfile.
 */
import { decodeConfChange, type Entry, encodeConfChange, type HardState, type NodeId } from '#raft';
import { type DirectoryFile, Disk, encodeMetadata, WAL } from '#wal';
import { bytesOfText } from '../bytes.ts';
import { decodeContext, encodeContext } from '../replica/members.ts';
import { decodeEntry } from '../wire/entry.ts';

/** Any number but 0. */
const CLUSTER_ID = 0x1000;
const PAGE = 4_096;
const PORTS = { client: 2379, peer: 2380, apart: 10_000, near: 100 } as const;

/** The last node whose ports fit the pattern of the Procfile. */
const LAST_APART = 6;

/** 2379 and 2380, then 22379 and 22380, and so on; from n7 on 3079 and 3080, then 3179 and 3180. */
function localUrl(node: NodeId, port: 'client' | 'peer'): string {
  return `http://127.0.0.1:${PORTS[port] + (node === 1 ? 0 : node * (node <= LAST_APART ? PORTS.apart : PORTS.near))}`;
}

type MemberUrl = typeof localUrl;

/** Undefined: the log has a change of several members at once, which no etcd server makes. */
export function realDirectory(
  node: NodeId,
  log: readonly Entry[],
  state: HardState,
  urlOf: MemberUrl = localUrl,
): readonly DirectoryFile[] | undefined {
  const entries = log.map((entry) => asReal(entry, urlOf));
  if (!entries.every((entry) => entry !== undefined)) return undefined;
  const size = entries.reduce((sum, { data }) => sum + (data?.length ?? 0) + 64, PAGE);
  const disk = new Disk();
  const segmentBytes = Math.ceil(size / PAGE) * PAGE;
  const made = WAL.create(disk, { segmentBytes, metadata: encodeMetadata({ nodeId: node, clusterId: CLUSTER_ID }) });
  if (!made.ok) throw new Error('an empty disk has a log');
  made.wal.save(state, entries);
  return disk.list('wal').map((name) => ({ path: `wal/${name}`, bytes: wholeFile(disk, `wal/${name}`) }));
}

/**
 * The same entry with the small numbers of our nodes as member ids, which a restart takes from the log. What a member says of itself, and the
 * cluster's version, are left empty: each real member says its own when it starts, and older ones write them otherwise.
 */
function asReal(entry: Entry, urlOf: MemberUrl): Entry | undefined {
  const change = decodeConfChange(entry);
  if (change === undefined) {
    const content = entry.data === undefined ? undefined : decodeEntry(entry.data);
    const isOwn = content?.clusterMemberAttrSet !== undefined || content?.clusterVersionSet !== undefined;
    return isOwn ? { ...entry, data: undefined } : entry;
  }
  const [single, more] = change.changes;
  if (single === undefined || more !== undefined) return undefined;
  const context = change.context && decodeContext(change.context);
  const renamed =
    context && encodeContext({ ...context, id: BigInt(single.nodeId), peerUrls: [bytesOfText(urlOf(single.nodeId, 'peer'))] });
  return { ...entry, ...encodeConfChange({ ...change, context: renamed }, true) };
}

function wholeFile(disk: Disk, path: string): Uint8Array {
  const content = disk.read(path);
  const bytes = new Uint8Array(content?.size ?? 0);
  if (content !== undefined) bytes.set(content.buffer.subarray(0, content.used));
  return bytes;
}

/** How to start the members whose directories stand in this folder, and a first question. */
export function startCommands(nodes: readonly NodeId[], urlOf: MemberUrl = localUrl): readonly string[] {
  const cluster = nodes.map((node) => `n${node}=${urlOf(node, 'peer')}`).join(',');
  const starts = nodes.map((node) => {
    const [client, peer] = [urlOf(node, 'client'), urlOf(node, 'peer')];
    return [
      `etcd --name n${node} --data-dir n${node} --initial-cluster ${cluster}`,
      `--listen-peer-urls ${peer} --initial-advertise-peer-urls ${peer} --listen-client-urls ${client} --advertise-client-urls ${client} &`,
    ].join(' ');
  });
  return [...starts, `ETCDCTL_API=3 etcdctl --endpoints ${urlOf(nodes[0] ?? 1, 'client')} get --prefix ""`];
}
