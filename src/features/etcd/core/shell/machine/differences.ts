/** Notes that tell the user when a start goes differently than it would in etcd. */
import type { Listener } from '#node';
import type { EtcdHost } from '../../host/host.ts';
import type { Settings } from '../../host/settings.ts';
import { hostOf, isIp, isLoopback, machineNamed } from '../../member/addresses.ts';

type Given = ReadonlyMap<string, string>;

/** The machines have names instead of IP addresses, so names and defaults must lead to them. */
export function listenNotes(given: Given, settings: Settings): readonly string[] {
  const ports = [
    ['listen-peer-urls', 'initial-advertise-peer-urls', settings.listenPeerUrls],
    ['listen-client-urls', 'advertise-client-urls', settings.listenClientUrls],
  ] as const;
  return ports.flatMap(([listen, advertise, urls]) => {
    const hosts = urls.map(hostOf).filter((host) => !isLoopback(host));
    if (given.has(listen)) return hosts.every(isIp) ? [] : `a real etcd refuses a host name in --${listen}; it needs an IP address`;
    const isGuessed = given.has(advertise) && hosts.some((host) => machineNamed(host) === undefined);
    return isGuessed ? `without --${listen}, a real etcd listens only on localhost; this one listens on its advertised URLs` : [];
  });
}

export function clusterNotes({ connections }: EtcdHost, { cluster }: Listener): readonly string[] {
  const others = connections.listeners.filter((other) => other.cluster?.id === cluster?.id && other.cluster?.lineage !== cluster?.lineage);
  // A forced cluster has removed the old members, and rejects them in etcd too.
  const mixed = others.filter((other) => !cluster?.removed.includes(other.cluster?.member ?? ''));
  if (mixed.length === 0) return [];
  const names = mixed.map(({ node }) => `n${node}`).join(', ');
  return [`another history of this cluster ID runs on ${names}. Here they ignore each other; real members would exchange messages`];
}

export function failureNotes(message: string): readonly string[] {
  return message.includes('its data is gone') ? ['a real etcd would start, and panic when the leader contacts it'] : [];
}
