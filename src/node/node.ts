/**
 * A machine: a disk, and at times a process. `handle` is synchronous and deterministic: the same inputs give the same outputs, in
 * process or in a worker, over memory or over IndexedDB.
 */

import { offeredProgram } from '#compat';
import type { Index, NodeId } from '#raft';
import { assertNever, brokenRules, MemoryStorage, Random, RawNode, type Rules, type Snapshot } from '#raft';
import { Disk, decodeMetadata } from '#wal';
import type { AnyNode, Program } from './application.ts';
import { damage, load, lose, restoreOld } from './disk-faults.ts';
import { brokenAssumption, diskFailure, logFailure } from './failure.ts';
import { writeGivenDisk } from './given.ts';
import { believed, CLUSTER_ID, type Found, OwnStore, POWER_CUT, type Store } from './journal.ts';
import { KeyValue } from './key-value.ts';
import { Outbox } from './outbox.ts';
import { Process } from './process.ts';
import type { DiskOp, DurableView, LogDelta, MachineFact, NodeConfig, NodeFailure, NodeInput, NodeOutput } from './protocol.ts';
import { lifeless, Viewer } from './view.ts';

/** Wraps the rules that a machine consults, to observe their calls. The result has the same rules and must give the same answers. */
export type WatchRules = <R extends Rules>(rules: R) => R;

export class Node {
  readonly config: NodeConfig;
  readonly disk: Disk;
  private readonly rules: Rules;
  private readonly store: Store;
  private readonly program: Program | undefined;
  private readonly out = new Outbox();
  private process: Process | undefined;
  private viewer = new Viewer();
  /** Why there is no process, if it was not a crash. */
  private failure: NodeFailure | undefined;

  /**
   * `store`: where its log stands, if the disk is not for it alone.
   * `program`: the etcd server. The constructor throws if `config.etcd` is set and there is none.
   */
  constructor(config: NodeConfig, disk: Disk = new Disk(), watch: WatchRules = (rules) => rules, store?: Store, program?: Program) {
    this.program = config.etcd && requireProgram(program);
    this.config = config;
    this.disk = disk;
    this.rules = watch(brokenRules(config.brokenRules));
    this.store = store ?? new OwnStore(disk, config, this.rules);
    // A disk that comes back from a page store has its log already.
    if (config.given !== undefined && disk.image().files.length === 0) writeGivenDisk(disk, this.store, config.given);
  }

  /** Of the process, if there is one. */
  get core(): RawNode | undefined {
    return this.process?.raw;
  }

  get isUp(): boolean {
    return this.process !== undefined;
  }

  handle(input: NodeInput): NodeOutput {
    if (input.type === 'crash') return this.crash(input);
    if (input.type === 'disk') return this.changeDisk(input.op);
    let failure: NodeFailure | undefined;
    try {
      if (input.type === 'start') failure = this.start(input);
      else this.process?.handle(input);
    } catch (error) {
      // A broken assumption of the core, or of its disk, stops this machine and no other (as a panic stops an etcd member).
      failure = this.disk.failure === undefined ? brokenAssumption(error) : diskFailure(this.disk.failure);
    }
    if (failure !== undefined) return this.stop(failure);
    return this.process === undefined ? this.withoutProcess() : this.running(this.process);
  }

  private running(process: Process): NodeOutput {
    const { raw, journal, machine, applied } = process;
    return this.out.take(process.wakeIn(), this.viewer.delta(raw, journal, this.disk, machine, applied));
  }

  /** Gives the reason why it must not start. */
  private start({ seed, electionTimeout, capacity }: NodeInput & { type: 'start' }): NodeFailure | undefined {
    this.failure = undefined;
    this.disk.capacity = capacity ?? Number.MAX_SAFE_INTEGER;
    const recovery = believed(this.store.open());
    // A repair that found no room is no damage.
    if (this.disk.failure !== undefined) return diskFailure(this.disk.failure);
    if (!recovery.ok) return logFailure(recovery.failure);
    const foreign = foreignDisk(this.config.id, recovery.metadata);
    if (foreign !== undefined) return foreign;
    const { snapshot, hardState, entries, journal } = recovery;
    const storage = new MemoryStorage();
    storage.applySnapshot(snapshot ?? { data: undefined, metadata: { confState: this.config.initial, index: 0, term: 0 } });
    storage.setHardState(hardState);
    storage.append(entries);
    const raw = this.rawNode(storage, seed, snapshot?.metadata.index ?? 0);
    const application = this.program?.start?.({ config: this.config, raw, out: this.out, seed });
    const machine = application ?? this.store.table?.() ?? new KeyValue(this.rules);
    if (snapshot !== undefined && !machine.restore(snapshot.data)) {
      return { code: 'snapshot-unreadable', index: snapshot.metadata.index };
    }
    // A founding member's log begins with the members.
    const isNew = snapshot === undefined && raw.lastIndex === 0;
    if (application !== undefined && isNew && this.config.initial.voters.includes(this.config.id)) raw.bootstrap(application.founders());
    if (electionTimeout > 0) raw.setRandomizedElectionTimeout(electionTimeout);
    this.viewer = new Viewer();
    this.process = new Process({
      config: this.config,
      rules: this.rules,
      disk: this.disk,
      storage,
      journal,
      raw,
      machine,
      application,
      out: this.out,
      snapshotIndex: snapshot?.metadata.index ?? 0,
      conf: raw.config,
    });
    this.out.facts.push(recovered(recovery, raw));
    this.process.goOn();
    return undefined;
  }

  private rawNode(storage: MemoryStorage, seed: number, applied: Index): RawNode {
    const { config } = this;
    const random = new Random(seed);
    return new RawNode({
      id: config.id,
      electionTick: config.electionTick,
      heartbeatTick: config.heartbeatTick,
      storage,
      applied,
      asyncStorageWrites: config.asyncStorageWrites,
      maxSizePerMsg: config.maxSizePerMsg,
      // Applying is quick here: no limit, so that a limit on messages is not one on applying.
      maxCommittedSizePerReady: Number.MAX_SAFE_INTEGER,
      maxUncommittedEntriesSize: config.maxUncommittedSize,
      maxInflightMsgs: config.maxInflightMsgs,
      checkQuorum: config.checkQuorum,
      preVote: config.preVote,
      readOnlyOption: config.leaseReads ? 'ReadOnlyLeaseBased' : 'ReadOnlySafe',
      disableProposalForwarding: config.disableProposalForwarding,
      stepDownOnRemoval: config.stepDownOnRemoval,
      random: (n) => random.below(n),
      report: (fact) => this.out.facts.push(fact),
      rules: this.rules,
    });
  }

  private crash(input: NodeInput & { type: 'crash' }): NodeOutput {
    this.process = undefined;
    this.failure = undefined;
    const { lostOps, lostBytes, keptOps } = this.store.crash(input.survive);
    this.out.facts.push({ type: 'Crashed', lostOps, lostBytes, keptOps });
    return this.withoutProcess();
  }

  /** Fail-stop: the process is gone. What had not reached the disk goes with it: a restart must not take for durable what is only cached. */
  stop(failure: NodeFailure): NodeOutput {
    this.process = undefined;
    this.failure = failure;
    this.store.crash(POWER_CUT);
    this.out.discard();
    this.out.facts.push({ type: 'Stopped', failure });
    return this.withoutProcess();
  }

  private changeDisk(op: DiskOp): NodeOutput {
    if (op.type === 'capacity') this.disk.capacity = op.bytes;
    else this.out.facts.push(this.harm(op));
    if (op.type === 'lose') this.failure = { code: 'disk-lost' };
    return this.process === undefined ? this.withoutProcess() : this.running(this.process);
  }

  private harm(op: Exclude<DiskOp, { type: 'capacity' }>): MachineFact {
    switch (op.type) {
      case 'damage':
        return damage(this.disk, op.where, op.bit);
      case 'restore-old':
        return restoreOld(this.disk, op.records);
      case 'lose':
        return lose(this.disk);
      case 'load':
        return load(this.disk, op.files);
      default:
        return assertNever(op);
    }
  }

  private withoutProcess(): NodeOutput {
    const { durable, log } = this.onDisk();
    return this.out.take(0, lifeless(this.failure === undefined ? 'down' : 'stopped', this.failure, durable, log));
  }

  /** What a restart would find, read from the disk as a restart would read it, on a copy; nothing, if it could not start. */
  private onDisk(): { readonly durable: DurableView; readonly log: LogDelta } {
    const found = believed(this.store.afterPowerCut());
    if (!found.ok) return { durable: EMPTY_DURABLE, log: EMPTY_LOG };
    const start = idOf(found.snapshot);
    const { term, index } = found.entries.at(-1) ?? start;
    const durable: DurableView = { ...found.hardState, last: { term, index }, snapshot: start, unsyncedOps: 0, unsyncedBytes: 0 };
    return { durable, log: { snapshot: start, from: start.index + 1, entries: found.entries } };
  }
}

const ZERO = { term: 0, index: 0 };
const EMPTY_DURABLE: DurableView = { term: 0, vote: 0, commit: 0, last: ZERO, snapshot: ZERO, unsyncedOps: 0, unsyncedBytes: 0 };

const EMPTY_LOG: LogDelta = { snapshot: ZERO, from: 1, entries: [] };

function idOf(snapshot: Snapshot | undefined): { readonly term: number; readonly index: number } {
  return snapshot === undefined ? ZERO : { term: snapshot.metadata.term, index: snapshot.metadata.index };
}

/** What the start has found, told before anything else happens. */
function recovered({ marks, snapshot, records, cut, brokenSnapshots }: Found & { ok: true }, raw: RawNode): MachineFact {
  const last = { term: raw.termAt(raw.lastIndex), index: raw.lastIndex };
  const { term, vote, config: conf } = raw;
  return { type: 'Recovered', marks, snapshot: idOf(snapshot), setAside: brokenSnapshots, records, cut, last, term, vote, conf };
}

/** The log names another owner than this machine; etcd would start, and two members would be one. */
function foreignDisk(id: NodeId, metadata: Uint8Array | undefined): NodeFailure | undefined {
  const owner = metadata && decodeMetadata(metadata);
  if (owner?.nodeId === id && owner.clusterId === CLUSTER_ID) return undefined;
  return owner === undefined ? { code: 'foreign-disk' } : { code: 'foreign-disk', owner: owner.nodeId };
}

function requireProgram(program: Program | undefined = offeredProgram()): Program {
  if (program?.start !== undefined) return program;
  throw new Error(
    "This cluster runs etcd servers, but no etcd program was given. Pass the option `program`, for example `{ program: await fetchProgram() }` with `fetchProgram` from '#programs'.",
  );
}

/** Creates a member of a single Raft group. Throws if `config` has `etcd` or `algorithm`, and `program` does not provide it. */
export function singleGroupNode(config: NodeConfig, disk: Disk, watch?: WatchRules, program?: Program): AnyNode {
  if (config.algorithm === undefined) return new Node(config, disk, watch, undefined, program);
  if (program?.createNode !== undefined) return program.createNode(config, disk);
  throw new Error(`This cluster has algorithm "${config.algorithm.name}", but no program for it was given. Pass the option \`program\`.`);
}
