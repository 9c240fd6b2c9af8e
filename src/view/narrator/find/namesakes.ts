/** Tells apart the requests of a range that would have the same name. */
import type { RequestFate, Summary } from '../../summary/facts.ts';
import type { Request } from '../claims/requests.ts';

/** A compare-and-swap is named like a put. A repeated membership change is told as one. */
function nameOf({ kind, frame }: RequestFate): string {
  if (kind.type === 'change') return `${frame}`;
  if (kind.type === 'transfer') return `transfer ${kind.to}`;
  const { op } = kind;
  return JSON.stringify([op.type === 'cas' ? 'put' : op.type, op.key, 'value' in op && op.value, op.type === 'get' && op.local === true]);
}

export function withNamesakesApart(summary: Summary): Summary {
  const groups = Map.groupBy(summary.requests, nameOf);
  if (groups.size === summary.requests.length) return summary;
  const requests = [...groups.values()].flatMap((group): readonly (RequestFate & Request)[] => {
    if (group.length === 1) return group;
    const haveOwnNodes = group[0]?.kind.type !== 'transfer' && new Set(group.map(({ node }) => node)).size === group.length;
    return group.map((fate, at) => ({ ...fate, which: haveOwnNodes ? { node: fate.node } : { position: at + 1, count: group.length } }));
  });
  return { ...summary, requests: requests.sort((a, b) => a.frame - b.frame) };
}
