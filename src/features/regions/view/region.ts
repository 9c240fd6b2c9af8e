/** The view of each region, with its key range and its replica on each node. */
import type { Index, NodeId, Term } from '#raft';
import { type Frame, type Keys, leaderOf, type NodeView } from '#sim';
import { type Role, roleOf } from '#view/frame';

type Epoch = NonNullable<Keys['info']>['epoch'];

/** One replica of a region. */
export interface Member {
  readonly node: NodeId;
  readonly role: Role;
  readonly term: Term;
  readonly applied: Index;
  /** The region's epoch as this replica knows it. It is undefined if regions have no epochs, or if the replica has had no snapshot yet. */
  readonly epoch: Epoch | undefined;
  /** An `empty` replica knows neither the key range nor the members, and can only vote. A `gone` one was removed, and is a tombstone. */
  readonly standing: 'member' | 'empty' | 'gone';
  readonly isAsleep: boolean;
}

export interface Region {
  /** The region's ID, counted from 1. */
  readonly region: number;
  /** The first key, or an empty string if the range has no lower bound. */
  readonly from: string;
  /** The first key of the next region, or an empty string if there is none. */
  readonly to: string;
  /** The leader's node, or 0 if the region has no leader. */
  readonly leader: NodeId;
  /** The newest epoch that any replica has reached. It is undefined if regions have no epochs. */
  readonly epoch: Epoch | undefined;
  /** The replica on each node, with node i at index i - 1. It is undefined if that node has none. */
  readonly members: readonly (Member | undefined)[];
}

const cache = new WeakMap<Frame, Region>();

/** Returns the regions in the order of their keys, or none for a single Raft group. A region stays the same object until it changes. */
export function regionsOf({ regions = [], keys = [] }: Frame): readonly Region[] {
  return keys.flatMap((each, at) => {
    const own = regions[each.region - 1];
    if (own === undefined) return [];
    const to = keys[at + 1]?.from ?? '';
    const before = cache.get(own);
    const isSame = before?.to === to && before.epoch === each.info?.epoch;
    const region = isSame ? before : regionOf(own, each, at === 0 ? '' : each.from, to);
    cache.set(own, region);
    return [region];
  });
}

function regionOf(own: Frame, { region, on, info }: Keys, from: string, to: string): Region {
  return {
    region,
    from,
    to,
    leader: leaderOf(own)?.id ?? 0,
    epoch: info?.epoch,
    members: own.nodes.map((node) => (on.includes(node.id) || node.member !== undefined ? memberOf(node) : undefined)),
  };
}

function memberOf(node: NodeView): Member {
  const { id, term, applied, member, health } = node;
  const standing = member === undefined ? 'member' : member.isGone ? 'gone' : member.info === undefined ? 'empty' : 'member';
  return {
    node: id,
    role: roleOf(node),
    term,
    applied,
    epoch: member?.info?.epoch,
    standing,
    isAsleep: health === 'up' && member?.isAsleep === true,
  };
}
