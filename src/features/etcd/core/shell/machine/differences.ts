/** Finds the ways in which a start goes differently than it would in etcd. */
import type { Listener } from '#node';
import type { EtcdHost } from '../../host/host.ts';
import type { Settings } from '../../host/settings.ts';
import { hostOf, isIp, isLoopback, machineNamed } from '../../member/addresses.ts';

/** The machines have names instead of IP addresses, so names and defaults must lead to them. */
export function noteListening({ notes }: EtcdHost, given: ReadonlyMap<string, string>, settings: Settings): void {
  const ports = [
    ['listen-peer-urls', 'initial-advertise-peer-urls', settings.listenPeerUrls],
    ['listen-client-urls', 'advertise-client-urls', settings.listenClientUrls],
  ] as const;
  for (const [listen, advertise, urls] of ports) {
    const hosts = urls.map(hostOf).filter((host) => !isLoopback(host));
    if (given.has(listen)) {
      if (!hosts.every(isIp)) notes.add('listen-name', listen);
    } else if (given.has(advertise) && hosts.some((host) => machineNamed(host) === undefined)) notes.add('listen-default', listen);
  }
}

export function noteStart(host: EtcdHost, settings: Settings, hasData: boolean): void {
  if (hasData) host.notes.add(settings.forceNewCluster ? 'recovered-log' : 'in-memory');
  if (host.config.asyncStorageWrites) host.notes.add('late-votes');
  if (host.member !== undefined) noteOtherHistory(host, host.member.listener);
}

function noteOtherHistory({ connections, notes }: EtcdHost, { cluster }: Listener): void {
  const others = connections.listeners.filter((other) => other.cluster?.id === cluster?.id && other.cluster?.lineage !== cluster?.lineage);
  // A forced cluster has removed the old members, and rejects them in etcd too.
  const mixed = others.filter((other) => !cluster?.removed.includes(other.cluster?.member ?? ''));
  if (mixed.length > 0) notes.add('other-history', mixed.map(({ node }) => `n${node}`).join(', '));
}

export function noteFailure({ notes, failure, connections }: EtcdHost, message: string): void {
  const [, founder = ''] = /^member (\w+) has already been bootstrapped/.exec(message) ?? [];
  if (connections.listeners.some(({ cluster }) => cluster?.removed.includes(founder))) notes.add('removed-founder');
  if (message.includes('its data is gone')) notes.add('empty-rejoin');
  if (failure?.code === 'log-damaged' && failure.etcd === message) notes.add('strict-recovery');
}
