/** The settings of an etcd process: what its command line has chosen, and the defaults of its machine. */
import type { NodeConfig } from '#node';
import type { NodeId } from '#raft';
import { nameOf, TOKEN, urlOf } from '../member/addresses.ts';
import { DEFAULTS, type ServerConfig } from '../server/config.ts';

/** One member of --initial-cluster. */
export interface InitialMember {
  readonly name: string;
  readonly peerUrls: readonly string[];
  /** Its machine, if discovery has found it. */
  readonly node?: NodeId;
}

/** The settings that identify a member. A command line that omits them keeps those of the previous start. */
export interface Identity {
  readonly name: string;
  readonly dataDir: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly listenPeerUrls: readonly string[];
  readonly listenClientUrls: readonly string[];
  /** See `Listener.excludesLocalhost`. */
  readonly excludesLocalhost?: true | undefined;
}

/** Each setting that is absent comes from the cluster's options. Times are in milliseconds. */
export interface Tuning {
  readonly server: Partial<Pick<ServerConfig, 'quota' | 'autoCompaction' | 'maxRequestBytes' | 'maxTxnOps' | 'progressInterval'>>;
  readonly raft: Partial<Pick<NodeConfig, 'electionTick' | 'heartbeatTick' | 'preVote' | 'snapshotEvery' | 'catchUpEntries'>>;
}

/** Used only if the data directory is empty. */
export interface Bootstrap {
  readonly members: readonly InitialMember[];
  readonly state: 'new' | 'existing';
  readonly token: string;
}

export interface Settings extends Identity, Tuning {
  /** Undefined for a machine that starts without a command line: it founds the scenario's cluster, or joins the one that has added it. */
  readonly bootstrap: Bootstrap | undefined;
  readonly forceNewCluster: boolean;
  /** The machines that --peer-cert-allowed-cn names. Absent: every certificate is accepted. */
  readonly allowedPeers?: readonly NodeId[];
}

export function defaultSettings(node: NodeId): Settings {
  const [peerUrls, clientUrls] = [[urlOf(node, 'peer')], [urlOf(node, 'client')]];
  const name = nameOf(node);
  const urls = { peerUrls, clientUrls, listenPeerUrls: peerUrls, listenClientUrls: clientUrls };
  return { name, dataDir: `${name}.etcd`, ...urls, server: {}, raft: {}, bootstrap: undefined, forceNewCluster: false };
}

/** The bootstrap of the scenario's founding voters. */
export function defaultBootstrap({ initial }: NodeConfig): Bootstrap {
  return { members: initial.voters.map((node) => ({ name: nameOf(node), peerUrls: [urlOf(node, 'peer')] })), state: 'new', token: TOKEN };
}

export function serverDefaults({ etcd, electionTick }: NodeConfig): Omit<ServerConfig, 'id' | 'clusterId' | 'name' | 'clientUrls'> {
  const { quota = 0, retention = 0, revisions = 0, tick = 0, faithful = false } = etcd ?? {};
  const autoCompaction = revisions > 0 ? ({ mode: 'revision', retention: revisions } as const) : ({ mode: 'periodic', retention } as const);
  return { ...DEFAULTS, electionTimeout: (electionTick * tick) / 1_000, faithful, quota, autoCompaction };
}
