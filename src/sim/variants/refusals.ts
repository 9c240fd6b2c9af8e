/** The links that etcd members cut themselves, by refusing a certificate. They lie over the links that commands have set, and change none. */
import type { Message, NodeId } from '#raft';
import type { LinkView } from '../frame.ts';
import type { Links } from '../network/links.ts';
import { pairKey } from '../pair-key.ts';

export interface RefusedLink {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly refusedBy: readonly NodeId[];
}

export class Refusals {
  readonly list: readonly RefusedLink[];
  private readonly keys: ReadonlySet<number>;
  private merged: { readonly links: Links; readonly views: readonly LinkView[] } | undefined;

  constructor(list: readonly RefusedLink[] = []) {
    this.list = list;
    this.keys = new Set(list.map(({ from, to }) => pairKey(from, to)));
  }

  /** Clients connect to other ports, so their calls pass. */
  blocks({ from, to, type }: Message): boolean {
    return this.list.length > 0 && type !== 'gRPC' && this.keys.has(pairKey(from, to));
  }

  /** Returns the changed links together with the refused ones, ascending. It is the same array while `links` is the same. */
  over(links: Links): readonly LinkView[] {
    if (this.list.length === 0) return links.changed;
    if (this.merged?.links === links) return this.merged.views;
    const others = links.changed.filter(({ from, to }) => !this.keys.has(pairKey(from, to)));
    const refused = this.list.map(({ from, to, refusedBy }) => ({ ...links.view(from, to), cut: true, refusedBy }));
    this.merged = { links, views: [...others, ...refused].sort((a, b) => a.from - b.from || a.to - b.to) };
    return this.merged.views;
  }
}
