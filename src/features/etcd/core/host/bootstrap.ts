/** Decides what a member with an empty data directory becomes: a founder of a new cluster, or a member that an existing one has added. */
import type { ClusterInfo, DataIdentity, Listener, NodeConfig } from '#node';
import { type ConfState, EMPTY_CONF_STATE, type NodeId } from '#raft';
import { bytesOfText } from '../bytes.ts';
import { foundingId, listenerAt, machineNamedBy } from '../member/addresses.ts';
import { clusterIdOf, memberIdOf } from '../replica/ids.ts';
import { type Bootstrap, defaultBootstrap, type InitialMember, type Settings } from './settings.ts';

/** A reason why etcd does not start. The message is etcd's where etcd has one. */
export class StartError extends Error {}

export interface Founder {
  /** Hexadecimal. */
  readonly id: string;
  readonly node: NodeId;
  readonly name: string;
  readonly peerUrls: readonly string[];
}

/** The member's identity and initial membership, as recorded in its data directory. */
export interface Membership extends Omit<DataIdentity, 'directory'> {
  readonly clusterId: string;
  /** The configuration at index 0. */
  readonly initial: ConfState;
  /** The members that its log begins with; none if it receives its log from a leader. */
  readonly founders: readonly Founder[];
}

export function membershipOf(config: NodeConfig, settings: Settings, listeners: readonly Listener[]): Membership {
  const { bootstrap, peerUrls } = settings;
  if (bootstrap === undefined) return automatic(config, settings, listeners);
  checkOwnEntry(settings, bootstrap.members);
  if (bootstrap.state === 'existing') return join(config.id, peerUrls, remoteCluster(config.id, settings, bootstrap, listeners));
  return checkFirstStart(found(config.id, settings.name, bootstrap), listeners);
}

/** The membership of a log that was loaded from outside, and so has no record of it. */
export function assumedMembership(config: NodeConfig, listeners: readonly Listener[]): Membership {
  const { id, initial } = config;
  const known = listeners.flatMap(({ cluster }) => cluster?.members ?? []).find(({ node }) => node === id);
  const founders = foundersOf(defaultBootstrap(config));
  const clusterId = clusterIdFor(founders);
  const member = known?.id ?? foundingId(id).toString(16);
  return { clusterId, lineage: clusterId, member, initial, founders: initial.voters.includes(id) ? founders : [] };
}

function automatic(config: NodeConfig, { peerUrls }: Settings, listeners: readonly Listener[]): Membership {
  const { id, initial } = config;
  const founding = assumedMembership(config, []);
  const isAwaited = (cluster: ClusterInfo) =>
    cluster.members.some((each) => each.id !== founding.member && !each.hasStarted && sameUrls(each.peerUrls, peerUrls));
  const clusters = listeners.flatMap(({ cluster }) => cluster ?? []);
  const awaiting = clusters.find(isAwaited);
  if (awaiting !== undefined) return join(id, peerUrls, awaiting);
  if (initial.voters.includes(id) || initial.learners.includes(id)) return checkFirstStart(founding, listeners);
  // A member that was added without etcdctl has the ID of a founder.
  const cluster = clusters.find(({ members }) => members.some((each) => sameUrls(each.peerUrls, peerUrls))) ?? clusters[0];
  if (cluster === undefined) throw new StartError(NO_PEER);
  return join(id, peerUrls, cluster);
}

const NO_PEER = 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';

export function checkOwnEntry({ name, peerUrls }: Pick<Settings, 'name' | 'peerUrls'>, members: readonly InitialMember[]): void {
  const own = members.find((member) => member.name === name);
  if (own === undefined) throw new StartError(`couldn't find local name "${name}" in the initial cluster configuration`);
  if (!sameUrls(own.peerUrls, peerUrls)) {
    const listed = own.peerUrls.map((url) => `${name}=${url}`).join(',');
    throw new StartError(`--initial-cluster has ${listed} but --initial-advertise-peer-urls is ${peerUrls.join(',')}`);
  }
  const urls = members.flatMap((member) => member.peerUrls);
  const twice = urls.find((url, i) => urls.indexOf(url) !== i);
  if (twice !== undefined) throw new StartError(`initial cluster has duplicate url ${twice}`);
}

/** The membership of the founder `name`, which must belong on the machine `node`. */
export function found(node: NodeId, name: string, bootstrap: Bootstrap): Membership {
  const founders = foundersOf(bootstrap);
  const own = founders.find((founder) => founder.name === name);
  if (own === undefined) throw new StartError(`couldn't find local name "${name}" in the initial cluster configuration`);
  // A cluster of one needs no agreement on where its member runs.
  const placed = founders.length === 1 && machineNamedBy(own.peerUrls) === undefined ? [{ ...own, node }] : founders;
  const shared = placed.find((founder, i) => placed.findIndex((other) => other.node === founder.node) !== i);
  if (shared !== undefined) throw new StartError(`two members would run on n${shared.node}; this simulator runs one member per machine`);
  checkMachine(node, placed.find(({ id }) => id === own.id) ?? own);
  const clusterId = clusterIdFor(placed);
  const initial = { ...EMPTY_CONF_STATE, voters: placed.map((founder) => founder.node).sort((a, b) => a - b) };
  return { clusterId, lineage: clusterId, member: own.id, initial, founders: placed };
}

/**
 * Every founder must write the same first entries, so they are sorted by machine. A member runs on the machine that its
 * URL or its name gives, such as n2; otherwise its position in the list decides.
 */
function foundersOf({ members, token }: Bootstrap): readonly Founder[] {
  const founders = members.map(({ name, peerUrls, node }, i) => ({
    id: memberIdOf(peerUrls.map(bytesOfText), token).toString(16),
    node: node ?? machineNamedBy(peerUrls, name) ?? i + 1,
    name,
    peerUrls,
  }));
  return founders.sort((a, b) => a.node - b.node);
}

function clusterIdFor(founders: readonly Founder[]): string {
  return clusterIdOf(founders.map(({ id }) => BigInt(`0x${id}`))).toString(16);
}

function checkMachine(node: NodeId, member: { readonly node: NodeId; readonly peerUrls: readonly string[] }): void {
  if (member.node === node) return;
  throw new StartError(`the member at ${member.peerUrls.join(',')} belongs on the machine n${member.node}; run this command there`);
}

/** A founder that has run before has forgotten its votes and its log, and must not come back under its old ID. */
function checkFirstStart(membership: Membership, listeners: readonly Listener[]): Membership {
  const { member, clusterId } = membership;
  const knows = (cluster: ClusterInfo | undefined) =>
    cluster?.id === clusterId &&
    (cluster.removed.includes(member) || cluster.members.some((each) => each.id === member && each.hasStarted));
  if (listeners.some(({ cluster }) => knows(cluster))) throw new StartError(`member ${member} has already been bootstrapped`);
  return membership;
}

/** Asks the other members of --initial-cluster, and checks that their cluster is the one that it lists. */
function remoteCluster(node: NodeId, { name }: Settings, { members }: Bootstrap, listeners: readonly Listener[]): ClusterInfo {
  const urls = members.flatMap((member) => (member.name === name ? [] : member.peerUrls));
  const [cluster] = urls.flatMap((url) => listenerAt(listeners, url, 'peer', node)?.cluster ?? []);
  if (cluster === undefined) throw new StartError(NO_PEER);
  if (cluster.members.length !== members.length) throw new StartError('error validating peerURLs: member count is unequal');
  const unmatched = cluster.members.find((each) => !members.some(({ peerUrls }) => sameUrls(peerUrls, each.peerUrls)));
  if (unmatched === undefined) return cluster;
  throw new StartError(
    `error validating peerURLs: PeerURLs: no match found for existing member (${unmatched.id}, [${unmatched.peerUrls.join(' ')}])`,
  );
}

function join(node: NodeId, peerUrls: readonly string[], cluster: ClusterInfo): Membership {
  const own = cluster.members.find((member) => sameUrls(member.peerUrls, peerUrls));
  if (own === undefined) throw new StartError(`error validating peerURLs: the cluster has no member at ${peerUrls.join(',')}`);
  checkMachine(node, own);
  if (own.hasStarted) throw new StartError(`member ${own.id} has run before and its data is gone; remove it and add it again`);
  return { clusterId: cluster.id, lineage: cluster.lineage, member: own.id, initial: cluster.initial, founders: [] };
}

function sameUrls(a: readonly string[], b: readonly string[]): boolean {
  const key = (urls: readonly string[]) =>
    urls
      .map((url) => url.replace('//localhost:', '//127.0.0.1:'))
      .sort()
      .join();
  return key(a) === key(b);
}
