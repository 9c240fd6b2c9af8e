/**
 * Facts that a picture needs and a single frame lacks, such as the members in a configuration entry or the values in a snapshot.
 * Each is recorded with the frame in which it became known, so a query about a frame never sees later ones.
 */

import { decodeRequest } from '#node';
import {
  type BreakId,
  brokenRules,
  type ConfState,
  changeConfig,
  decodeConfChange,
  type Entry,
  type EntryId,
  type Index,
  type NodeId,
  type Rules,
} from '#raft';
import type { FrameNumber } from './command.ts';
import type { Frame, NodeView } from './frame.ts';
import { entryAt, lastIndexOf } from './log-view.ts';
import { nodeIn } from './moments/happening.ts';
import { nodeOf } from './role.ts';

type Values = ReadonlyMap<string, string>;

/** A map whose values change over the frames of a run. */
class Versions<Key, Value> {
  readonly #versions = new Map<Key, { readonly frame: FrameNumber; readonly value: Value }[]>();

  set(key: Key, frame: FrameNumber, value: Value): void {
    const versions = this.#versions.get(key) ?? [];
    versions.push({ frame, value });
    this.#versions.set(key, versions);
  }

  get(key: Key, frame: FrameNumber): Value | undefined {
    return this.#versions.get(key)?.findLast((version) => version.frame <= frame)?.value;
  }
}

/** The facts that are known at one frame. */
export interface History {
  /** The configuration that results from a membership entry; undefined if the change is impossible. */
  configurationOf(entry: EntryId): ConfState | undefined;
  /** The node's latest snapshot. etcd's can reach beyond the entries that its log has discarded. */
  snapshotOf(node: NodeView): EntryId;
  valuesOfSnapshot(index: Index): Values | undefined;
  /** The serial number in an entry whose client has sent its request more than once. */
  serialOf(entry: Entry): number | undefined;
  /** True if the state machine has skipped the entry as a duplicate. */
  isDuplicate(index: Index): boolean;
  isStale(call: number): boolean;
  /** The candidate to which the node last denied its vote in its current term. */
  deniedBy(node: NodeView): NodeId | undefined;
}

export class RunHistory {
  readonly #configurations: (EntryId & { readonly conf: ConfState | undefined })[] = [];
  readonly #snapshots = new Versions<string, EntryId>();
  readonly #values = new Versions<Index, Values>();
  readonly #flags = new Versions<`${'retried' | 'duplicate' | 'stale'} ${number}`, true>();
  readonly #denials = new Versions<string, NodeId>();
  #hasRetries = false;
  #last: FrameNumber = 0;
  readonly #rules: Rules;

  constructor(broken: readonly BreakId[]) {
    this.#rules = brokenRules(broken);
  }

  /** Reads the frames up to `number` that it has not read yet. */
  at(number: FrameNumber, frameAt: (number: FrameNumber) => Frame): History {
    for (; this.#last < number; this.#last += 1) this.#add(frameAt(this.#last), frameAt(this.#last + 1));
    return {
      configurationOf: (entry) => this.#configurationRecord(entry)?.conf,
      snapshotOf: ({ id, incarnation, health, log, durable }) => {
        const taken = health === 'up' ? this.#snapshots.get(`${id} ${incarnation}`, number) : undefined;
        return [durable.snapshot, taken ?? log.snapshot].reduce((a, b) => (b.index > a.index ? b : a), log.snapshot);
      },
      valuesOfSnapshot: (index) => this.#values.get(index, number),
      serialOf: ({ type, data }) => {
        const request = this.#hasRetries && type === 'EntryNormal' && data !== undefined ? decodeRequest(data) : undefined;
        return request && this.#flags.get(`retried ${request.call}`, number) && request.seq;
      },
      isDuplicate: (index) => this.#flags.get(`duplicate ${index}`, number) === true,
      isStale: (call) => this.#flags.get(`stale ${call}`, number) === true,
      deniedBy: ({ id, term }) => this.#denials.get(`${id} ${term}`, number),
    };
  }

  #configurationRecord({ index, term }: EntryId): { readonly conf: ConfState | undefined } | undefined {
    return this.#configurations.findLast((each) => each.index === index && each.term === term);
  }

  #add(previous: Frame, frame: Frame): void {
    const { event, number, facts, violations } = frame;
    const [before, after] = [nodeOf(previous.nodes, nodeIn(frame)), nodeOf(frame.nodes, nodeIn(frame))];
    if (before === undefined || after === undefined) return;
    if (event.type === 'retry') {
      this.#hasRetries = true;
      this.#flags.set(`retried ${event.call}`, number, true);
    }
    if (before.log !== after.log) this.#addConfigurations(before, after);
    const isNewIndex = after.health === 'up' && after.applied !== before.applied && this.#values.get(after.applied, number) === undefined;
    if (isNewIndex) this.#values.set(after.applied, number, after.pairs);
    for (const fact of facts) {
      if (fact.type === 'SnapshotTaken') this.#snapshots.set(`${after.id} ${after.incarnation}`, number, fact.snapshot);
      if (fact.type === 'RequestRepeated') this.#flags.set(`duplicate ${fact.index}`, number, true);
      if (fact.type === 'VoteRejected' && fact.voteType === 'MsgVote' && fact.reason !== 'lower-term')
        this.#denials.set(`${after.id} ${after.term}`, number, fact.candidate);
      if (fact.type === 'ReadServed' && violations.some((each) => each.frame === number && each.property === 'fresh-reads'))
        this.#flags.set(`stale ${fact.call}`, number, true);
    }
  }

  /** An entry first appears at the end of a log. Its change applies to the configuration of the entries before it in that log. */
  #addConfigurations(before: NodeView, { log }: NodeView): void {
    for (let index = Math.max(lastIndexOf(before.log), log.snapshot.index) + 1; index <= lastIndexOf(log); index += 1) {
      const entry = entryAt(log, index);
      if (entry === undefined || entry.type === 'EntryNormal' || this.#configurationRecord(entry) !== undefined) continue;
      const isEarlier = (each: EntryId): boolean =>
        each.index < index && (entryAt(log, each.index) ?? entryAt(before.log, each.index))?.term === each.term;
      const base = this.#configurations.findLast((each) => each.conf !== undefined && isEarlier(each))?.conf ?? before.conf;
      const change = decodeConfChange({ type: entry.type, data: entry.data });
      const result = change && changeConfig(base, change, this.#rules);
      this.#configurations.push({ index, term: entry.term, conf: result?.ok ? result.config : undefined });
    }
  }
}
