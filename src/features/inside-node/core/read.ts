/**
 * Splits one event of a node into substeps, from two frames and the node's remembered state. A fact is a record of something that the node
 * did, such as casting a vote. Facts and messages are each in order; they are interleaved by following the fixed order of a round of the
 * node loop (node/ready). An etcd server acts between those rounds, so it also records how many facts precede each message.
 */
import type { AnyFact } from '#node';
import { brokenRules, type Index, type MessageType } from '#raft';
import { type ClusterSetup, type Flight, type Frame, hasScope, lastIndexOf, type NodeView } from '#sim';
import { appliedFacts, isExitOfRaftexample, isOwnRemoval, isPartOfApplying, NON_CORE_FACTS, SNAPSHOT_FACTS } from './facts.ts';
import { runsOfType, takeWhile } from './lists.ts';
import { INPUTS, messageTypeOfEvent, messageTypeOfFact } from './made.ts';
import { EMPTY_MEMORY, type PendingFlush, type ReaderMemory } from './memory.ts';
import { OutputCursor } from './output-cursor.ts';
import { type ReadTracking, readAsked, trackReads } from './reads.ts';
import { asksTheLeader, isBetweenServers, isTerminalFact, notifiesWatches, serverProposalCount, typedAfter } from './server.ts';
import type { Substep, SubstepKind } from './step.ts';
import { commitBefore, followsConfChange, heldFlights, lastBefore, leavesEarly } from './waited.ts';

interface Reading {
  readonly steps: readonly Substep[];
  readonly memory: ReaderMemory;
}

/** Returns the substeps of the event of `frame`, which happens in node `machine`, and the memory for that node's next event. */
export function readEvent(setup: ClusterSetup, before: Frame, frame: Frame, machine: number, memory: ReaderMemory): Reading {
  const [was, now] = [before.nodes[machine - 1], frame.nodes[machine - 1]];
  if (was === undefined || now === undefined) return { steps: [], memory };
  const reader = new Reader(setup, frame, was, now, memory);
  reader.read();
  return reader.reading();
}

/** Builds the substeps of one event. `was` and `now` are the node before and after the event. */
class Reader extends OutputCursor {
  private readonly isAsync: boolean;
  private readonly waitsForDisk: (type: MessageType) => boolean;
  private readonly frame: Frame;
  private readonly was: NodeView;
  private readonly now: NodeView;
  private readonly steps: Substep[] = [];
  // The next seven fields start from the node's `ReaderMemory`, which describes them, and `reading` stores them for the next event.
  private made: readonly MessageType[];
  private flushes: ReadonlyMap<number, PendingFlush>;
  private waitsFor: number;
  private written: Index;
  private handed: Index;
  private asked: ReadonlySet<number>;
  private readonly readTracking: ReadTracking;
  /** The index of the last applied entry, as of the substeps so far. */
  private applied: Index;
  private hasAddedEntries = false;
  /** The commit index as of the substeps so far. */
  private addedCommit: Index;
  /** The leader's commit index before a configuration change in this event let it commit more. Otherwise it is the final commit index. */
  private readonly commitBefore: Index;
  /** The number of entries at the end of the log that the etcd server proposed in this event, and that have no substep yet. */
  private serverEntries: number;
  private readonly hasServer: boolean;
  private readonly typed: ReaderMemory['typed'];
  /** True once the etcd server's own proposal or read in this event has its substep. */
  private hasProposed = false;
  /** The type of the vote requests that were just sent. It is cleared when the node's own vote is considered. */
  private lastRequest: MessageType | undefined;

  constructor(setup: ClusterSetup, frame: Frame, was: NodeView, now: NodeView, memory: ReaderMemory) {
    super(frame);
    this.isAsync = setup.asyncStorageWrites;
    this.waitsForDisk = brokenRules(setup.brokenRules).waitsForDisk;
    this.frame = frame;
    this.was = was;
    this.now = now;
    this.made = memory.made;
    this.flushes = memory.flushes;
    this.waitsFor = memory.waitsFor;
    this.written = memory.written;
    this.handed = memory.handed;
    this.asked = memory.asked;
    this.readTracking = trackReads(memory.reads, frame.event, readAsked(frame), now, setup.leaseReads);
    this.applied = was.applied;
    this.addedCommit = was.commit;
    this.commitBefore = this.isAsync ? now.commit : commitBefore(this.facts, this.flights, now);
    this.hasServer = setup.etcd;
    this.typed = frame.event.type === 'boot' ? EMPTY_MEMORY.typed : memory.typed;
    this.serverEntries = setup.etcd ? serverProposalCount(frame, was, now) : 0;
  }

  reading(): Reading {
    const { steps, made, flushes, waitsFor, written, handed, asked, readTracking: reads } = this;
    if (this.now.health !== 'up') return { steps, memory: EMPTY_MEMORY };
    return { steps, memory: { made, flushes, waitsFor, written, handed, asked, reads, typed: typedAfter(this.typed, this.facts) } };
  }

  read(): void {
    const { event } = this.frame;
    if (this.facts.some(isExitOfRaftexample)) return this.add('stop', { facts: this.facts });
    switch (event.type) {
      case 'boot':
        return this.start();
      case 'timer':
        return this.input('tick');
      case 'deliver':
        return this.input('arrive', { flights: [event.flight] });
      case 'stored':
        return event.thread === 'apply' ? this.storedApply() : this.storedAppend(event.id);
      case 'retry':
        return this.request(event.call);
      case 'feedback':
        return this.input('report');
      case 'command':
        return this.command(event);
      default:
        return;
    }
  }

  private command({ command, note }: Frame['event'] & { type: 'command' }): void {
    // A note means that the command had no effect.
    if (note !== undefined) return;
    if (hasScope(command, 'region') && command.type !== 'request') return this.input(INPUTS[command.type]);
    switch (command.type) {
      case 'restart':
        return this.start();
      case 'request':
        return this.request(this.frame.calls.at(-1)?.call ?? 0);
      case 'run':
      case 'interrupt':
        return this.input('ask', { facts: this.take(isTerminalFact) });
      case 'crash':
        return this.add('stop', { facts: this.take(() => true) });
      default:
        if (this.facts.length > 0) this.add('disk', { facts: this.take(() => true) });
    }
  }

  // The first substeps of each kind of event.

  private start(): void {
    this.nextFact = this.facts.findIndex(({ type }) => type === 'Recovered') + 1;
    const recovered = this.facts[this.nextFact - 1];
    this.add('start', { facts: this.facts.slice(0, this.nextFact) });
    this.made = [];
    this.flushes = EMPTY_MEMORY.flushes;
    this.waitsFor = 0;
    this.asked = EMPTY_MEMORY.asked;
    if (recovered?.type === 'Recovered') {
      // The entries with which an etcd cluster is founded are not on the disk yet.
      this.written = Math.max(this.now.log.snapshot.index, Math.min(recovered.last.index, this.now.durable.last.index));
      this.handed = recovered.snapshot.index;
      this.applied = recovered.snapshot.index;
    }
    this.rounds();
  }

  private input(kind: SubstepKind, more: Partial<Substep> = {}): void {
    this.add(kind, { facts: this.take(({ type }) => type === 'ProposalHeld'), ...more });
    // The terminal of an etcd machine also runs without a process.
    if (this.hasServer && this.was.health !== 'up') return void this.addServerSteps();
    this.core();
    this.rememberMessage(messageTypeOfEvent(this.frame.event, this.facts, this.was, this.now, readAsked(this.frame) > 0));
    if (kind === 'order') this.snapshot();
    this.rounds();
  }

  private request(call: number): void {
    this.add('ask', { call });
    const answer = this.frame.calls.find((each) => each.call === call)?.result;
    if (answer?.ok === false && answer.reason === 'too-large') return this.add('refuse', { call });
    this.asked = new Set([...this.asked, call]);
    this.input('propose', { call });
  }

  /** Handles the end of the apply thread's work, with asynchronous storage writes. */
  private storedApply(): void {
    this.core();
    this.apply(this.now.applied);
    this.reads();
    this.core('advance');
    this.snapshot();
    this.rounds();
  }

  private storedAppend(id: number): void {
    this.core();
    this.add('flushed', { facts: this.take(({ type }) => type === 'Flushed') });
    const held = this.flushes.get(id);
    this.flushes = new Map([...this.flushes].filter(([flush]) => flush !== id));
    if (this.waitsFor === id) this.waitsFor = 0;
    if (held !== undefined) this.finish(held.commit, heldFlights(held, this.flights), held);
    this.rounds();
  }

  // The node loop.

  private rounds(): void {
    this.coreRounds();
    while (this.now.health === 'up' && this.addServerSteps()) this.coreRounds();
    if (this.now.health !== 'up') this.add('stop', { facts: this.take(() => true) });
  }

  /** Adds a round for each Ready, until the node waits for the disk, stops, or has nothing left to do. */
  private coreRounds(): void {
    while (true) {
      this.proposalOutcomes();
      this.addLogSteps();
      if (this.waitsFor !== 0 || this.isDone() || this.facts[this.nextFact]?.type === 'Stopped') break;
      const { nextFact: fact, nextFlight, applied, handed } = this;
      this.round();
      const isStuck = fact === this.nextFact && nextFlight === this.nextFlight && applied === this.applied && handed === this.handed;
      // A round without progress would repeat forever and freeze the page, so send the remaining messages and stop.
      if (isStuck && fact >= this.facts.length) return this.send(this.flights.slice(this.nextFlight));
      // Attribute an unexpected fact to the core, so that the loop can go on.
      if (isStuck) this.add('core', { facts: this.facts.slice(fact, ++this.nextFact) });
    }
  }

  /** Adds the etcd server's calls to other servers, its output and its own proposals. Returns false if there was nothing to add. */
  private addServerSteps(): boolean {
    const before = this.steps.length;
    const tried = this.take(({ type }) => type === 'EndpointTried');
    const calls = takeWhile(this.flights, this.nextFlight, (flight) => isBetweenServers(flight) && !this.awaitsFact(flight));
    this.nextFlight += calls.length;
    if (calls.length + tried.length > 0) this.add('call', { facts: tried, flights: calls });
    const printed = this.take(isTerminalFact);
    if (printed.length > 0) this.add('print', { facts: printed });
    // Without a leader, the core drops the request at once, even while the disk is busy.
    const dropped = this.take(({ type }) => type === 'ReadDroppedNoLeader' || type === 'ProposalDroppedNoLeader');
    if (dropped.length > 0) {
      this.add('propose');
      this.add('core', { facts: dropped });
    }
    const next = this.flights[this.nextFlight];
    if (!this.hasProposed && next !== undefined && !this.awaitsFact(next) && asksTheLeader(next.message, this.frame, this.flights)) {
      this.hasProposed = true;
      this.add('propose');
    } else if (this.serverEntries > 0) {
      const to = lastIndexOf(this.now.log);
      const from = to - this.serverEntries + 1;
      this.serverEntries = 0;
      // The messages for any reads of the server leave together with these entries.
      this.hasProposed = true;
      this.add('propose', { from, to });
      this.add('append', { from, to });
    }
    return this.steps.length > before;
  }

  /** The last index of the log, without the server's entries that have no substep yet. */
  private get end(): Index {
    return lastIndexOf(this.now.log) - this.serverEntries;
  }

  private isDone(): boolean {
    const [fact, flight] = [this.facts[this.nextFact], this.flights[this.nextFlight]];
    const hasFact = fact !== undefined && this.isFactDue() && !isTerminalFact(fact) && (fact.type !== 'FlushStarted' || this.hasToSave());
    const hasFlight = flight !== undefined && !isBetweenServers(flight) && !this.isForLaterProposal(flight) && !this.awaitsFact(flight);
    if (hasFact || hasFlight) return false;
    if (this.now.health !== 'up') return true;
    return this.isAsync ? this.handed >= this.appliable() : this.applied >= this.now.applied;
  }

  /** Returns the last index that may be applied with asynchronous storage writes, where an entry must be both committed and durable. */
  private appliable(): Index {
    return Math.min(this.now.commit, this.now.stable);
  }

  private round(): void {
    const leaving = takeWhile(this.flights, this.nextFlight, (flight) => !this.leavesLater(flight));
    this.add('ready');
    if (this.isAsync) {
      this.send(leaving);
      if (this.isFlush()) this.save();
      this.made = [];
      this.hand();
      this.reads();
    } else if (this.isFlush()) {
      this.send(leaving);
      this.save();
    } else {
      this.made = [];
      this.finish(Math.min(this.now.applied, this.commitNow()), leaving);
    }
  }

  /** Adds the rest of a durable Ready: sending, applying up to `commit`, reads and Advance. `held` is the fsync that has ended, if any. */
  private finish(commit: Index, leaving: readonly Flight[], held?: PendingFlush): void {
    this.send(leaving);
    const installed = this.take(({ type }) => type === 'SnapshotInstalled');
    if (installed[0]?.type === 'SnapshotInstalled') {
      this.applied = installed[0].snapshot.index;
      this.add('install', { facts: installed, to: this.applied });
    }
    if (!this.isAsync) this.apply(commit);
    if (this.facts.slice(0, this.nextFact).some(isOwnRemoval)) return;
    // Leave later reads to the next Ready, unless it waits for the disk: it then serves none in this event, so all are this Ready's.
    const nextWaits = this.isFlush(this.facts.findIndex(({ type }, i) => i >= this.nextFact && type !== 'ReadServed'));
    this.reads(({ index, call }) => held === undefined || nextWaits || (index <= commit && held.reads.has(call)));
    const before = this.steps.length;
    this.core('advance');
    const advances = this.isAsync ? this.now.stable > this.was.stable : this.now.health === 'up';
    if (advances && this.steps.length === before) this.add('advance');
    this.snapshot();
  }

  /** Returns true if the message belongs to a later part of this event: the server's own work, or the effects of a configuration change. */
  private leavesLater(flight: Flight): boolean {
    if (isBetweenServers(flight) || this.isForLaterProposal(flight) || this.awaitsFact(flight)) return true;
    const { message } = flight;
    if (message.type === 'MsgApp' && this.commitNow() < this.now.commit && message.commit > this.commitNow()) return true;
    return followsConfChange(message, this.facts.slice(this.nextFact), this.was);
  }

  /** Returns true if the message carries a proposal or read that the etcd server makes later in this event. */
  private isForLaterProposal({ message }: Flight): boolean {
    if (this.serverEntries > 0 && (message.entries.at(-1)?.index ?? 0) > this.end) return true;
    return this.hasServer && !this.hasProposed && asksTheLeader(message, this.frame, this.flights);
  }

  /** Returns false if the next fsync is only for entries that the etcd server proposes later in this event. */
  private hasToSave(): boolean {
    const { was, now } = this;
    return this.serverEntries === 0 || this.end > this.written || was.term !== now.term || was.vote !== now.vote;
  }

  private send(flights: readonly Flight[]): void {
    this.nextFlight += flights.length;
    for (const run of runsOfType(flights)) {
      const type = run[0]?.message.type;
      this.add('send', { flights: run });
      if (type === 'MsgVote' || type === 'MsgPreVote') this.lastRequest = type;
    }
  }

  /** Returns true if the fact at `at` starts the fsync of the current Ready, and not that of a snapshot or of a later proposal. */
  private isFlush(at = this.nextFact): boolean {
    return this.facts[at]?.type === 'FlushStarted' && !SNAPSHOT_FACTS.includes(this.facts[at + 1]?.type) && this.hasToSave();
  }

  private save(): void {
    const last = this.end;
    this.add('write', last > this.written ? { from: this.written + 1, to: last } : {});
    this.written = last;
    const [fact] = this.take(({ type }) => type === 'FlushStarted');
    if (fact?.type !== 'FlushStarted') return;
    const { state, term, commit } = this.now;
    const messages = this.made.filter((type) => !leavesEarly(type, this.waitsForDisk(type), this.isAsync, this.now.state));
    this.flushes = new Map(this.flushes).set(fact.id, {
      messages,
      count: fact.messages,
      state,
      term,
      commit,
      reads: this.readTracking.confirmed,
    });
    this.made = [];
    if (!this.isAsync) this.waitsFor = fact.id;
    this.add('flush', { facts: [fact] });
  }

  /** Passes the newly committed and durable entries to the apply thread. */
  private hand(): void {
    const upTo = this.appliable();
    if (upTo <= this.handed) return;
    this.add('hand', { from: this.handed + 1, to: upTo });
    this.handed = upTo;
  }

  private apply(upTo: Index): void {
    const before = this.applied;
    for (let facts = appliedFacts(this.facts, this.nextFact); ; facts = appliedFacts(this.facts, this.nextFact)) {
      if (this.applySplit(upTo)) continue;
      const fact = facts.at(-1);
      if (fact === undefined || !('index' in fact) || fact.index > upTo) break;
      if (fact.index > this.applied + 1) this.add('apply', { from: this.applied + 1, to: fact.index - 1 });
      this.nextFact += facts.length;
      this.applied = fact.index;
      this.add('apply', { facts, from: fact.index, to: fact.index, call: 'call' in fact ? fact.call : 0 });
      if ('call' in fact && this.asked.has(fact.call)) this.answer(fact.call);
    }
    const last = Math.min(upTo, this.now.applied);
    if (last > this.applied) {
      this.add('apply', { from: this.applied + 1, to: last });
      this.applied = last;
    }
    if (this.applied > before && last === this.now.applied && notifiesWatches(this.was, this.now)) this.add('watch');
  }

  /** Adds the substeps of a split entry, which is applied and at once saved in a snapshot. Returns false if no split is next. */
  private applySplit(upTo: Index): boolean {
    if (this.facts[this.nextFact + 1]?.type !== 'SplitOff' || this.applied >= upTo) return false;
    this.applied += 1;
    this.add('apply', { from: this.applied, to: this.applied });
    this.add('snapshot', { facts: this.take(() => true, 2), to: this.applied });
    return true;
  }

  private reads(isNow: (fact: AnyFact & { type: 'ReadServed' }) => boolean = () => true): void {
    const wanted = (fact: AnyFact) => fact.type === 'ReadServed' && isNow(fact);
    for (let facts = this.take(wanted, 1); facts.length > 0; facts = this.take(wanted, 1)) {
      const [fact] = facts;
      if (fact?.type !== 'ReadServed') return;
      this.add('read', { facts, call: fact.call });
      this.answer(fact.call);
    }
  }

  private answer(call: number, kind: SubstepKind = 'answer', facts: readonly AnyFact[] = []): void {
    this.asked = new Set([...this.asked].filter((each) => each !== call));
    // A node that stops in this event sends no answer.
    if (this.now.health === 'up') this.add(kind, { call, facts });
  }

  /** Adds the substeps for proposals that raftexample held until it had a leader, and for requests that were dropped. */
  private proposalOutcomes(): void {
    const released = this.take(({ type }) => type === 'ProposalsReleased');
    if (released.length > 0) {
      this.add('propose', { facts: released });
      this.core();
    }
    for (const fact of this.take(({ type }) => type === 'RequestDropped')) {
      if (fact.type === 'RequestDropped') this.answer(fact.call, 'refuse', [fact]);
    }
  }

  private snapshot(): void {
    const taken = this.facts[this.nextFact + 1];
    if (taken?.type !== 'SnapshotTaken') return;
    const { snapshot, compactedTo } = taken;
    // A snapshot of entries that are not applied yet belongs to a later round.
    if (snapshot.index > this.applied && this.applied < this.now.applied) return;
    this.add('snapshot', { facts: this.take(() => true, 2), to: snapshot.index });
    if (compactedTo > this.was.log.snapshot.index) this.add('compact', { to: compactedTo });
  }

  private core(kind: SubstepKind = 'core'): void {
    const facts = this.take((fact) => this.isCoreFact(fact));
    for (const fact of facts) {
      this.rememberMessage(messageTypeOfFact(fact));
      if (fact.type === 'ConflictFound' || fact.type === 'UnstableReplaced' || fact.type === 'UnstableTruncated') {
        this.written = Math.min(this.written, fact.index - 1);
      } else if (fact.type === 'LogRestored') {
        this.written = fact.snapshot.index;
        this.handed = Math.max(this.handed, fact.snapshot.index);
      }
    }
    if (facts.length > 0) this.add(kind, { facts });
  }

  /**
   * Returns true if the fact belongs to the core's current substep. A node's own vote counts only after its requests are sent, and a
   * configuration switch belongs to the substep that applies its entry.
   */
  private isCoreFact(fact: AnyFact): boolean {
    if (fact.type === 'VoteReceived' && fact.from === this.now.id) {
      const request = fact.voteType === 'MsgVoteResp' ? 'MsgVote' : 'MsgPreVote';
      const hasAsked = this.lastRequest === request;
      this.lastRequest = undefined;
      return hasAsked || !this.flights.slice(this.nextFlight).some(({ message }) => message.type === request);
    }
    if (fact.type === 'AutoLeaveProposed' && this.applied < this.now.applied) {
      // The core proposes this after the Ready is applied, so the messages that do not depend on it must be sent first.
      const next = this.flights[this.nextFlight];
      return next === undefined || this.leavesLater(next);
    }
    return fact.type === 'SwitchedConfig' ? !isPartOfApplying(this.facts, this.nextFact) : !NON_CORE_FACTS.includes(fact.type);
  }

  private rememberMessage(type: MessageType | undefined): void {
    if (type !== undefined) this.made = [...this.made, type];
  }

  /** Adds the substeps for the new entries and for an advance of the commit index. */
  private addLogSteps(): void {
    if (this.now.health !== 'up') return;
    if (!this.hasAddedEntries) this.addAppendStep();
    const commit = this.commitNow();
    if (commit > this.addedCommit) this.add('commit', { from: this.addedCommit + 1, to: commit });
    this.addedCommit = commit;
  }

  /** Returns the commit index at this point of the event, where a configuration change may still be waiting to be applied. */
  private commitNow(): Index {
    const isAhead = this.commitBefore < this.now.commit && this.facts.some(({ type }, i) => i >= this.nextFact && type === 'ConfApplied');
    return isAhead ? this.commitBefore : this.now.commit;
  }

  private addAppendStep(): void {
    this.hasAddedEntries = true;
    const last = lastBefore(this.frame, this.was, this.now);
    if (this.end > last) this.add('append', { from: last + 1, to: this.end });
  }

  private add(kind: SubstepKind, more: Partial<Substep> = {}): void {
    this.steps.push({ kind, facts: [], flights: [], from: 0, to: 0, call: 0, ...more });
  }
}
