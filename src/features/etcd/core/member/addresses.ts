/** What the members of the lab are called, and where they listen: etcd's own ports, on machines called n1, n2, … */
import type { Listener } from '#node';
import type { NodeId } from '#raft';
import { LIMITS } from '#sim';
import type { MemberId } from '../api/requests.ts';
import { type Bytes, bytesOfText } from '../bytes.ts';
import { memberIdOf } from '../replica/ids.ts';

/** --initial-cluster-token. */
export const TOKEN = 'etcd-cluster';
const PORTS = { client: 2379, peer: 2380 } as const;

export type Port = keyof typeof PORTS;

export const nameOf = (node: NodeId): Bytes => `n${node}`;

export function urlOf(node: NodeId, port: Port): Bytes {
  return bytesOfText(`http://n${node}:${PORTS[port]}`);
}

/** Who listens there; undefined: nobody could. `own`: whose terminal it is, since everybody calls itself localhost. */
export function nodeAt(address: string, port: Port, own: NodeId): NodeId | undefined {
  const [, host = '', at] = /^(?:https?:\/\/)?([^:/]+):(\d+)$/.exec(address) ?? [];
  if (Number(at) !== PORTS[port]) return undefined;
  if (host === 'localhost' || host === '127.0.0.1') return own;
  return /^n\d{1,3}$/.test(host) ? Number(host.slice(1)) : undefined;
}

export function foundingId(node: NodeId): MemberId {
  return memberIdOf([urlOf(node, 'peer')], TOKEN);
}

export function hostOf(address: string): string {
  return /^(?:\w+:\/\/)?(.*?)(?::\d+)?$/.exec(address)?.[1] ?? '';
}

export function portOf(address: string): number {
  return Number(/:(\d+)$/.exec(address)?.[1]);
}

/** The machine that has this name: 2 for `n2`. */
export function machineNamed(name: string): NodeId | undefined {
  const node = /^n[1-9]\d{0,2}$/.test(name) ? Number(name.slice(1)) : undefined;
  return node !== undefined && node <= LIMITS.machines ? node : undefined;
}

/** The machine that the host of a member's URL names, or else the member's name. */
export function machineNamedBy(urls: readonly string[], name = ''): NodeId | undefined {
  return [...urls.map(hostOf), name].map(machineNamed).find((node) => node !== undefined);
}

export function isLoopback(host: string): boolean {
  return ['localhost', '127.0.0.1', '0.0.0.0', '[::1]'].includes(host);
}

export const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '[::]';

export const isIp = (host: string): boolean => /^[\d.]+$|^\[/.test(host);

/** Whether a process that listens on `url` gets a connection to `address` at its machine. A name stands for any address of the machine but loopback. */
function isListeningAt(url: string, address: string): boolean {
  const [bound, dialed] = [hostOf(url), hostOf(address)];
  if (portOf(url) !== portOf(address)) return false;
  if (isWildcard(bound) || bound === dialed) return true;
  if (isLoopback(bound) || isLoopback(dialed)) return isLoopback(bound) && isLoopback(dialed);
  return !isIp(bound) || !isIp(dialed);
}

/** Whether the process accepts a connection to this address. Its own machine reaches it as localhost unless its flags exclude that. */
export function acceptsAt(
  listener: Pick<Listener, 'node' | 'ports' | 'bound' | 'excludesLocalhost'>,
  address: string,
  port: Port,
  from?: NodeId,
): boolean {
  const { node, ports, bound, excludesLocalhost } = listener;
  if (!ports[port].includes(portOf(address))) return false;
  if (node === from && isLoopback(hostOf(address)) && !(port === 'client' && excludesLocalhost)) return true;
  return bound?.[port].some((url) => isListeningAt(url, address)) ?? true;
}

/**
 * The process that a connection from the machine `own` reaches. Besides its machine's name, a process has the addresses that it advertises.
 * That includes loopback addresses, so that the single-host clusters of etcd's guides can be spread over the machines.
 */
export function listenerAt(listeners: readonly Listener[], address: string, port: Port, own: NodeId): Listener | undefined {
  const [host, number] = [hostOf(address), portOf(address)];
  const open = listeners.filter((listener) => acceptsAt(listener, address, port, own));
  const machine = isLoopback(host) ? own : machineNamed(host);
  const isAdvertised = (url: string) => portOf(url) === number && (hostOf(url) === host || (isLoopback(host) && isLoopback(hostOf(url))));
  return open.find(({ node }) => node === machine) ?? open.find(({ urls }) => urls[port].some(isAdvertised));
}
