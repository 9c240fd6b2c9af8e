/** Whether what clients of an etcd cluster were told is right, whatever happened to its machines. */
import { checkLinearizable } from '#proof';
import type { Frame } from '#sim';
import { type Clients, LEASED, LOCK } from './clients.testkit.ts';

/** What is wrong after a storm and the calm behind it, in words; nothing: all is right. */
export function complaintsAbout(clients: Clients): readonly string[] {
  const { head } = clients.run;
  const { verdict } = checkLinearizable(clients.history);
  return [
    ...head.violations.map(({ property }) => `${property} is violated`),
    ...(verdict === 'linearizable' ? [] : [`the calls are ${verdict}`]),
    ...clients.broken,
    ...differences(head),
    ...leftovers(head),
    ...aboutWatches(clients),
  ];
}

/** The values that the longest watch was told. */
export function watched(clients: Clients): readonly string[] {
  return [...longestOf(toldToWatches(clients)).matchAll(/^PUT\nx\n(\d+)$/gm)].map(([, value = '']) => value);
}

function differences({ nodes: [first, ...others] }: Frame): readonly string[] {
  return others.flatMap((other) => {
    const isSame = other.server?.revision === first?.server?.revision && shown(other.pairs) === shown(first?.pairs);
    return isSame ? [] : [`node ${other.id} has another store than node ${first?.id}`];
  });
}

function shown(pairs: ReadonlyMap<string, string> | undefined): string {
  return JSON.stringify([...(pairs ?? [])].sort());
}

/** By now every lease has ended, and nobody holds a lock: neither they nor their keys are anywhere. */
function leftovers({ nodes }: Frame): readonly string[] {
  return nodes.flatMap(({ id, server, pairs }) => [
    ...(server?.leases ?? []).map((lease) => `node ${id} still has the lease ${lease.id}, which has ended`),
    ...[...pairs.keys()].filter((key) => key.startsWith(LEASED) || key.startsWith(`${LOCK}/`)).map((key) => `node ${id} still has ${key}`),
  ]);
}

/** Each watch began with the first write of the key: what it was told is how the key's history begins, as the longest one has it. */
function aboutWatches(clients: Clients): readonly string[] {
  const told = toldToWatches(clients);
  const longest = longestOf(told);
  const values = watched(clients);
  return [
    ...told.filter((each) => !longest.startsWith(each)).map((each) => `a watch was told ${JSON.stringify(each)}, which others were not`),
    ...(new Set(values).size === values.length ? [] : ['a watch was told of a write twice']),
  ];
}

/** How a watch ends whose member has had no leader for a while: until then it was told what others were. */
const ENDED = 'watch was canceled (etcdserver: no leader)\nError: watch is canceled by the server\n';

function toldToWatches({ all }: Clients): readonly string[] {
  return all.filter(({ purpose }) => purpose.type === 'watch').map(({ printed }) => printed.replace(ENDED, ''));
}

function longestOf(texts: readonly string[]): string {
  return texts.reduce((best, each) => (each.length > best.length ? each : best), '');
}
