/**
 * The table of a region with epochs. It describes its region, and asks twice whether a request means the region as it is: when that is proposed, and when
 * it is applied, for borders and members may have changed in between. "Means" is equal, not at least: who knows more than this member waits for it.
 */
import type { AllRules, ConfState, Entry, Index, NodeId } from '#raft';
import { decodeOwnRequest, decodeSplit, encode, KeyValue, parse } from '../key-value.ts';
import type { ClientRequest } from '../protocol.ts';
import type { Epoch, GroupConfig, Refusal, RegionInfo } from '../region-protocol.ts';
import type { Applied, BorderKeeper, Split } from '../state-machine.ts';
import { applySplit, encodeSplit } from './borders.ts';

export class RegionTable extends KeyValue {
  declare protected readonly rules: AllRules;
  /** The same object until it changes. Undefined: it has had no snapshot yet. */
  info: RegionInfo | undefined;
  splits: readonly Split[] = [];

  constructor(rules: AllRules, info?: RegionInfo) {
    super(rules);
    this.info = info;
  }

  refusal({ op: { key }, version }: ClientRequest, leads: boolean, leader: NodeId): Refusal | undefined {
    return leads ? this.readRefusal(key, version) : { ok: false, refused: true, reason: 'not-leader', leader };
  }

  readRefusal(key: string, version: number | undefined): Refusal | undefined {
    const { info } = this;
    return info !== undefined && version === info.epoch.keys && isInside(info, key) ? undefined : this.outdated(key);
  }

  splitEntry(split: Split): Uint8Array {
    const { epoch } = this.info ?? {};
    return encodeSplit(epoch === undefined ? split : { ...split, epoch });
  }

  applyBorder(entry: Entry, keeper: BorderKeeper): boolean {
    const { epoch: asked } = decodeSplit(entry.data) ?? {};
    const { epoch: now } = this.info ?? {};
    if (asked === undefined || now === undefined) return false;
    if (asked.members === now.members && asked.keys === now.keys) {
      const [, life] = this.info?.members.find(([id]) => id === keeper.id) ?? [];
      return applySplit(this, entry, keeper, life);
    }
    keeper.out.facts.push({ type: 'EpochPassed', index: entry.index, asked: asked.keys, now: now.keys });
    return true;
  }

  /** What is here now: this region, and the one that has the key, if that has left from here. */
  private outdated(key: string): Refusal {
    const { info } = this;
    const left = this.splits.flatMap(({ info: other }) => (other !== undefined && isInside(other, key) ? [other] : []));
    return { ok: false, refused: true, reason: 'epoch-not-match', regions: info === undefined ? [] : [info, ...left.slice(-1)] };
  }

  override entryOf({ client, seq, call, op, version }: ClientRequest): Uint8Array {
    const value = 'value' in op ? op.value : null;
    return encode([client, seq, call, op.type, op.key, value, op.type === 'cas' ? op.expect : null, version]);
  }

  override apply(data: Uint8Array | undefined, index: Index): Applied | undefined {
    const request = data && decodeOwnRequest(data);
    const version = data && versionIn(data);
    const now = this.info?.epoch.keys ?? 0;
    if (request === undefined || version === undefined || this.rules.isSameVersion(version, now)) return super.apply(data, index);
    const { call, op } = request;
    return { call, op, result: this.outdated(op.key), repeated: false, fact: { type: 'EpochPassed', index, asked: version, now } };
  }

  splitOff(split: Split): Uint8Array | undefined {
    const { key, region } = split;
    const { info } = this;
    if (info === undefined || !isInside(info, key) || key === info.from) return undefined;
    const after = { ...info.epoch, keys: info.epoch.keys + 1 };
    const right = new RegionTable(this.rules, { ...info, region, from: key, epoch: after });
    right.pairs = new Map([...this.pairs].filter(([each]) => each >= key));
    for (const each of right.pairs.keys()) this.change(each, null);
    this.info = { ...info, to: key, epoch: after };
    this.splits = [...this.splits, { key, region, info: right.info }];
    return right.encode();
  }

  /** `changes`: of how many members; 0: a joint configuration is left. Whoever is new gets the count of then, so nobody ever has the number of another. */
  changeMembers(changes: number, before: ConfState, after: ConfState): void {
    const { info } = this;
    if (info === undefined) return;
    const members = info.epoch.members + (changes === 0 ? rolesChanged(before) : changes);
    const lives = new Map(info.members);
    const now = [...new Set([...after.voters, ...after.votersOutgoing, ...after.learners, ...after.learnersNext])].sort((a, b) => a - b);
    this.info = {
      ...info,
      epoch: { ...info.epoch, members },
      members: now.map((id) => [id, lives.get(id) ?? this.rules.newNumber(members)] as const),
    };
  }

  override encode(): Uint8Array {
    return encode([this.info ?? null, this.splits, parse(super.encode())]);
  }

  override restore(data: Uint8Array | undefined): boolean {
    const parsed = data && parse(data);
    if (!Array.isArray(parsed) || parsed.length !== 3) return data === undefined && super.restore(data);
    const [info, splits, table] = parsed as [unknown, unknown, unknown];
    if (!isInfo(info) || !isSplits(splits) || !super.restore(encode(table))) return false;
    this.info = info;
    this.splits = splits;
    return true;
  }
}

type Founding = Pick<GroupConfig, 'region' | 'keys'> & { readonly initial: Pick<ConfState, 'voters'> };

/** As its founding members describe a region. */
export function foundingInfo({ region, initial: { voters }, keys: [from, to] }: Founding): RegionInfo {
  const members = voters.toSorted((a, b) => a - b).map((id) => [id, 0] as const);
  return { region, from: region === 1 ? '' : from, to, epoch: { members: voters.length, keys: 1 }, members };
}

/** The region that a snapshot is of. */
export function infoIn(data: Uint8Array | undefined): RegionInfo | undefined {
  const parsed = data && parse(data);
  return Array.isArray(parsed) && isInfo(parsed[0]) ? parsed[0] : undefined;
}

function isInside({ from, to }: RegionInfo, key: string): boolean {
  return from <= key && (to === '' || key < to);
}

/** With a joint configuration those become what they were to be that vote in one half only. */
function rolesChanged({ voters, votersOutgoing }: ConfState): number {
  return voters.filter((id) => !votersOutgoing.includes(id)).length + votersOutgoing.filter((id) => !voters.includes(id)).length;
}

/** The last of what a request's entry says. */
function versionIn(data: Uint8Array): number | undefined {
  const version = (parse(data) as readonly unknown[])[7];
  return typeof version === 'number' ? version : undefined;
}

// A disk may come from outside: nothing in its bytes is believed.

const isCount = (value: unknown) => Number.isSafeInteger(value) && Number(value) >= 0;

function isInfo(value: unknown): value is RegionInfo {
  const { region, from, to, epoch, members } = (value ?? {}) as Partial<Record<keyof RegionInfo, unknown>>;
  const { members: m, keys } = (epoch ?? {}) as Partial<Record<keyof Epoch, unknown>>;
  const isText = typeof from === 'string' && typeof to === 'string';
  const isMember = (each: unknown) => Array.isArray(each) && each.length === 2 && each.every(isCount);
  return isText && [region, m, keys].every(isCount) && Array.isArray(members) && members.every(isMember);
}

function isSplits(value: unknown): value is Split[] {
  return Array.isArray(value) && value.every((each: Partial<Split> | null) => typeof each?.key === 'string' && isInfo(each.info));
}
