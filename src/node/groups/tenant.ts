/**
 * A member of a region with epochs: it comes, and it goes. Every message says of which members it is the word, so that nothing reaches one that was meant
 * for another on the same node, and who was cut off while it was removed is told so (TiKV's `check_msg`).
 */
import { type Index, type Message, message, type NodeId, type RegionRules, type Term } from '#raft';
import type { Disk, SharedLog } from '#wal';
import type { AnyNode } from '../application.ts';
import type { Node } from '../node.ts';
import type { MachineFact, NodeFailure, NodeInput, NodeOutput } from '../protocol.ts';
import type { Epoch, Letter, MemberView, RegionInfo } from '../region-protocol.ts';
import { infoIn } from './region-table.ts';
import { Sleep, type SleepConfig } from './sleep.ts';

/** What it needs of the machine. */
export interface House {
  readonly disk: Disk;
  /** The region was there from the beginning. */
  readonly isFounding: boolean;
  /** Undefined: it cannot be read. */
  log(): SharedLog | undefined;
  /** What the member of this region says of it; undefined: it has had no snapshot yet. */
  info(): RegionInfo | undefined;
  /** The regions of the other members here. */
  others(): readonly RegionInfo[];
  make(): Node;
}

const NO_TIME = { type: 'tick', ticks: 0 } as const;

export class Tenant implements Omit<AnyNode, 'disk'> {
  private readonly id: NodeId;
  private readonly region: number;
  private readonly house: House;
  private readonly rules: RegionRules;
  private node: Node;
  private life = 0;
  private member: MemberView | undefined;
  /** The newest member on each node that it has had a message from, for those that its region does not name. */
  private readonly heard = new Map<NodeId, number>();
  private term = 0;
  /** The end of its log when its process began: what a split gave it may still wait for a sync. */
  private begunWith: Index = 0;
  private readonly sleep: Sleep;

  constructor(id: NodeId, region: number, house: House, config: SleepConfig, rules: RegionRules) {
    this.sleep = new Sleep(config);
    this.id = id;
    this.region = region;
    this.house = house;
    this.rules = rules;
    this.node = house.make();
  }

  get isUp(): boolean {
    return this.node.isUp;
  }

  stop(failure: NodeFailure): NodeOutput {
    return this.node.stop(failure);
  }

  handle(input: NodeInput): NodeOutput {
    if (input.type === 'start') return this.start(input);
    return input.type === 'message' && this.isUp ? this.receive(input, input.message) : this.give(input);
  }

  private start(input: NodeInput & { readonly type: 'start' }): NodeOutput {
    this.enter(input.life);
    const { electionTimeout } = input;
    const isSplitOff = electionTimeout > 0 && !this.house.isFounding;
    const output = this.give(isSplitOff ? { ...input, electionTimeout: this.rules.firstTimeout(electionTimeout) } : input);
    this.begunWith = this.node.core?.lastIndex ?? 0;
    return output;
  }

  /** The core is given an input; what happened while it slept does not count as time. */
  private give(input: NodeInput, facts: readonly MachineFact[] = [], more: readonly Message[] = []): NodeOutput {
    const ticks = this.sleep.ticksOf(input, this.node.core);
    const woke = this.sleep.wakes(input, ticks);
    const output = this.node.handle(ticks === input.ticks ? input : ({ ...input, ticks } as NodeInput));
    const calls = woke && input.type !== 'message' ? this.callLeader() : [];
    return this.told(output, woke ? [{ type: 'WokeUp' }, ...facts] : facts, [...calls, ...more]);
  }

  /** Who was woken by a person wakes its leader, or would take it for dead. */
  private callLeader(): readonly Message[] {
    const { lead = 0, term = 0 } = this.node.core ?? {};
    return lead === 0 || lead === this.id ? [] : [message('MsgHeartbeatResp', { from: this.id, to: lead, term })];
  }

  /** What it was before a restart it is still; else it is the one that was added as `life`. */
  private enter(life: number | undefined): void {
    const log = this.house.log();
    const { tenure } = log?.of(this.region) ?? {};
    if (life !== undefined && (tenure === undefined || tenure.isGone)) log?.enter(this.region, life);
    this.life = (tenure?.isGone === false ? tenure.life : life) ?? 0;
    this.member = undefined;
    this.sleep.reset();
  }

  private receive(input: NodeInput & { readonly type: 'message' }, letter: Letter): NodeOutput {
    const { from, envelope } = letter;
    const time = { type: 'tick', ticks: this.sleep.isAsleep ? 0 : input.ticks } as const;
    if (envelope === undefined) return this.give(input);
    const ignore = (reason: 'receiver' | 'sender' | 'keys', more: readonly Message[] = []) =>
      this.give(time, [{ type: 'LetterIgnored', from, reason }], more);
    const isReceiver = this.rules.isReceiver(envelope.to, this.life);
    if (envelope.isFarewell ? envelope.to >= this.life : !isReceiver && envelope.to > this.life) return this.leave(this.node.handle(time));
    if (!isReceiver || envelope.isFarewell) return ignore('receiver');
    this.heard.set(from, Math.max(envelope.from, this.heard.get(from) ?? 0));
    const info = this.house.info();
    const isMember = info?.members.some(([id, life]) => id === from && life === envelope.from) ?? true;
    if (info !== undefined && this.rules.isRemoved(isMember, isPassed(envelope.epoch, info.epoch)))
      return ignore('sender', this.farewell(letter, info));
    if (letter.type === 'MsgSnap' && !this.rules.mayTakeKeys(this.overlaps(letter))) return ignore('keys');
    if (letter.type === 'MsgSnap') this.saveBeginning(letter.term);
    const { core } = this.node;
    if (envelope.isLast !== true || core === undefined || !this.sleep.mayFollow(letter, core)) return this.give(input);
    const output = this.node.handle(time);
    this.sleep.isAsleep = true;
    return this.told(output, [{ type: 'FellAsleep' }]);
  }

  /** It may have no need of the snapshot, and then acknowledges at once what it began with. */
  private saveBeginning(term: Term): void {
    const durable = this.house.log()?.durable(this.region);
    if (durable?.term === term && durable.last.index < this.begunWith) this.house.disk.sync();
  }

  /** Who asks for votes without being a member does not know that it was removed. */
  private farewell({ type, from, envelope }: Letter, { epoch }: RegionInfo): readonly Letter[] {
    if (envelope === undefined || (type !== 'MsgVote' && type !== 'MsgPreVote')) return [];
    const answer = type === 'MsgVote' ? 'MsgVoteResp' : 'MsgPreVoteResp';
    const own = { epoch, from: this.life, to: envelope.from, isFarewell: true } as const;
    return [{ ...message(answer, { from: this.id, to: from, term: this.term, reject: true }), envelope: own }];
  }

  /** Another region here still has those keys: it has not come to the border yet. */
  private overlaps({ snapshot }: Letter): boolean {
    const info = infoIn(snapshot?.data);
    return info !== undefined && this.house.others().some((other) => meet(info, other));
  }

  /** The output as it leaves the machine; or the last, if it has applied that it was removed. */
  private told(output: NodeOutput, facts: readonly MachineFact[] = [], more: readonly Message[] = []): NodeOutput {
    this.term = output.node.durable?.term ?? this.term;
    const info = this.house.info();
    const { work, answers, wakeIn } = output;
    const told: NodeOutput = {
      messages: joined(output.messages, more),
      work,
      wakeIn,
      answers,
      facts: joined(output.facts, facts),
      node: output.node,
    };
    if (!this.isUp) return told;
    if (info !== undefined && lifeOf(info, this.id) !== this.life) return this.leave(told);
    const isLast = this.rests(told);
    const { isAsleep } = this.sleep;
    return {
      messages: told.messages.length === 0 ? told.messages : told.messages.map((each) => this.enveloped(each, info, isLast)),
      work,
      wakeIn: isAsleep ? 0 : wakeIn,
      answers,
      facts: isLast ? [...told.facts, { type: 'FellAsleep' }] : told.facts,
      node: this.isShown(info, isAsleep) ? output.node : { ...output.node, member: this.show(info, isAsleep) },
    };
  }

  private isShown(info: RegionInfo | undefined, isAsleep: boolean): boolean {
    const { member } = this;
    return member !== undefined && member.info === info && (member.isAsleep ?? false) === isAsleep;
  }

  private show(info: RegionInfo | undefined, isAsleep: boolean): MemberView {
    this.member = { info, life: this.life, isGone: false, ...(isAsleep ? { isAsleep } : {}) };
    return this.member;
  }

  /** A leader with nothing to do sleeps after these heartbeats. */
  private rests({ messages, node: { applied } }: NodeOutput): boolean {
    const { core } = this.node;
    if (core === undefined || applied < core.lastIndex || !messages.some(({ type }) => type === 'MsgHeartbeat')) return false;
    if (!this.sleep.mayRest(core)) return false;
    this.sleep.isAsleep = true;
    return true;
  }

  private enveloped(letter: Letter, info: RegionInfo | undefined, isLast = false): Letter {
    const { to } = letter;
    const known = info === undefined ? undefined : lifeOf(info, to);
    const envelope = letter.envelope ?? { epoch: info?.epoch, from: this.life, to: known ?? this.heard.get(to) ?? 0 };
    return { ...letter, envelope: isLast && letter.type === 'MsgHeartbeat' ? { ...envelope, isLast } : envelope };
  }

  /** All is deleted but its number. What it has promised in this very event it may still say. */
  private leave({ messages, answers, facts }: NodeOutput): NodeOutput {
    const info = this.house.info();
    this.house.log()?.leave(this.region, this.life);
    this.house.disk.sync();
    this.node = this.house.make();
    const { node } = this.node.handle(NO_TIME);
    this.member = undefined;
    this.sleep.reset();
    const left = { type: 'MemberLeft', life: this.life } as const;
    return {
      messages: messages.map((each) => this.enveloped(each, info)),
      answers,
      facts: [...facts, left],
      work: [],
      wakeIn: 0,
      node: { ...node, member: { info, life: this.rules.tombstone(this.life), isGone: true } },
    };
  }
}

/** Most events add nothing. */
function joined<T>(list: readonly T[], more: readonly T[]): readonly T[] {
  return more.length === 0 ? list : [...list, ...more];
}

function lifeOf({ members }: RegionInfo, node: NodeId): number | undefined {
  return members.find(([id]) => id === node)?.[1];
}

function isPassed(epoch: Epoch | undefined, now: Epoch): boolean {
  return epoch === undefined || epoch.members < now.members || epoch.keys < now.keys;
}

function meet(a: RegionInfo, b: RegionInfo): boolean {
  return (a.to === '' || b.from < a.to) && (b.to === '' || a.from < b.to);
}
