/** A machine that has members of many Raft groups: each a core and a state machine of its own, all over one disk, one log and one sync. */
import {
  ALL_RULES,
  type AllRules,
  brokenRules,
  type ConfState,
  EMPTY_CONF_STATE,
  type Entry,
  type HardState,
  type NodeId,
  REGION_RULES,
  RULES,
  type Snapshot,
} from '#raft';
import {
  type CrashLoss,
  type CrashSurvivors,
  type Disk,
  type DurableSummary,
  encodeMetadata,
  FIRST_STATE,
  type GroupLog,
  SharedLog,
} from '#wal';
import type { AnyNode } from '../application.ts';
import { CLUSTER_ID, type Found, type Journal, POWER_CUT, type Store } from '../journal.ts';
import { Node, type WatchRules } from '../node.ts';
import type { GroupOutput, NodeConfig, NodeFailure, NodeInput, NodeOutput } from '../protocol.ts';
import type { GroupConfig } from '../region-protocol.ts';
import type { StateMachine } from '../state-machine.ts';
import { foundingInfo, RegionTable } from './region-table.ts';
import { TableWithEnd } from './table.ts';
import { Tenant } from './tenant.ts';

type Member = Pick<Node, 'handle' | 'isUp' | 'stop'>;

export class MachineOfGroups implements AnyNode {
  readonly disk: Disk;
  private readonly id: NodeId;
  /** Where regions have epochs. */
  private readonly parts = new Map<number, PartOfShelf>();
  private readonly shelf: Shelf;
  private readonly rules: AllRules;
  /** By region, ascending. */
  private readonly members: Map<number, Member>;
  private readonly make: (region: number, initial: ConfState) => Member;

  constructor(disk: Disk, config: NodeConfig, watch?: WatchRules) {
    this.disk = disk;
    this.id = config.id;
    const broken = { ...REGION_RULES, ...brokenRules(config.brokenRules) };
    this.rules = watch?.(broken) ?? broken;
    // The log that they share is cut off by the sound rule only.
    const { mayCutOff } = watch?.(RULES) ?? RULES;
    const shelf = new Shelf(disk, config, { ...this.rules, mayCutOff });
    this.shelf = shelf;
    const { groups = [], ...own } = config;
    this.make = (region, initial) => {
      const founding = groups.find((group) => group.region === region);
      const part = new PartOfShelf(shelf, region, founding);
      const make = (at: ConfState) => new Node({ ...own, initial: at }, disk, watch, part);
      return config.epochs ? this.tenant(region, part, founding !== undefined, () => make(EMPTY_CONF_STATE)) : make(initial);
    };
    this.members = new Map(groups.map(({ region, initial }) => [region, this.make(region, initial)]));
  }

  private tenant(region: number, part: PartOfShelf, isFounding: boolean, make: () => Node): Member {
    this.parts.set(region, part);
    const others = () => [...this.parts].flatMap(([other, { newest }]) => (other === region ? [] : (newest?.info ?? [])));
    const anew = () => {
      part.newest = undefined;
      return make();
    };
    const house = { disk: this.disk, isFounding, log: () => part.log(), info: () => part.newest?.info, others, make: anew };
    return new Tenant(this.id, region, house, this.shelf.config, this.rules);
  }

  /** What happens to the whole machine is told to all members, and happens once. */
  handle(input: NodeInput): NodeOutput {
    this.shelf.turn();
    const outputs = new Map<number, NodeOutput>();
    for (const { region, input: own } of input.groups ?? []) {
      const told = outputs.size > 0 && own.type === 'disk' && own.op.type !== 'capacity' ? LOOK : own;
      outputs.set(region, this.member(region).handle(told));
    }
    this.stopTogether(outputs);
    const groups: GroupOutput[] = [];
    for (const [region, output] of outputs) groups.push({ region, output });
    const [first] = groups;
    if (first === undefined) throw new Error('a group is told something');
    const { messages, work, wakeIn, answers, facts, node } = first.output;
    return { messages, work, wakeIn, answers, facts, node, groups };
  }

  /** One process: a member that stops itself takes all the others with it. */
  private stopTogether(outputs: Map<number, NodeOutput>): void {
    let failure: NodeFailure | undefined;
    for (const { node } of outputs.values()) if (node.health === 'stopped') failure ??= node.failure;
    if (failure === undefined) return;
    for (const [region, member] of this.members) if (member.isUp) outputs.set(region, member.stop(failure));
  }

  /** One that was not founded comes with a split: it knows no members until it has read them, or is sent them. */
  private member(region: number): Member {
    const member = this.members.get(region) ?? this.make(region, EMPTY_CONF_STATE);
    this.members.set(region, member);
    return member;
  }
}

const LOOK: NodeInput = { type: 'tick', ticks: 0 };

/** The disk of the machine with its one log, which is read once for all members. */
class Shelf {
  readonly disk: Disk;
  readonly config: NodeConfig;
  readonly rules: AllRules;
  private log: ReturnType<typeof SharedLog.open> | undefined;
  private onDisk: ReturnType<typeof SharedLog.open> | undefined;
  private loss: CrashLoss | undefined;

  constructor(disk: Disk, config: NodeConfig, rules: AllRules) {
    this.disk = disk;
    this.config = config;
    this.rules = rules;
  }

  /** Another input begins. */
  turn(): void {
    this.onDisk = undefined;
    this.loss = undefined;
  }

  open(): ReturnType<typeof SharedLog.open> {
    this.log ??= this.read(this.disk);
    return this.log;
  }

  afterPowerCut(): ReturnType<typeof SharedLog.open> {
    this.onDisk ??= this.read(this.disk.afterCrash(POWER_CUT));
    return this.onDisk;
  }

  crash(survive: CrashSurvivors): CrashLoss {
    this.log = undefined;
    this.loss ??= this.disk.crash(survive);
    return this.loss;
  }

  private read(disk: Disk): ReturnType<typeof SharedLog.open> {
    const { segmentBytes, id } = this.config;
    return SharedLog.open(disk, { segmentBytes, rules: this.rules, metadata: encodeMetadata({ nodeId: id, clusterId: CLUSTER_ID }) });
  }
}

/** What one member sees of it: a log of its own. */
class PartOfShelf implements Store {
  private readonly shelf: Shelf;
  private readonly region: number;
  /** Undefined: it comes to be later. */
  private readonly founding: GroupConfig | undefined;
  /** Where regions have epochs: the table of the newest process. */
  newest: RegionTable | undefined;

  constructor(shelf: Shelf, region: number, founding: GroupConfig | undefined) {
    this.shelf = shelf;
    this.region = region;
    this.founding = founding;
  }

  table(): StateMachine {
    const { config, rules } = this.shelf;
    if (!config.epochs) return new TableWithEnd(rules);
    this.newest = new RegionTable(rules);
    return this.newest;
  }

  /** Undefined: it cannot be read. */
  log(): SharedLog | undefined {
    const opened = this.shelf.open();
    return opened.ok ? opened.log : undefined;
  }

  open(): Found {
    const opened = this.shelf.open();
    if (opened.ok && isNew(opened.log.of(this.region))) this.begin(opened.log);
    return this.found(opened);
  }

  /** A founding region begins as one that was split off: behind an entry that nobody can be sent. So whoever joins gets a snapshot, which describes the region. */
  private begin(log: SharedLog): void {
    const { founding, region, shelf } = this;
    if (founding === undefined || !shelf.config.epochs) return;
    const metadata = { confState: founding.initial, ...FIRST_STATE };
    const data = new RegionTable(ALL_RULES, foundingInfo(founding)).encode();
    log.save(region, { term: FIRST_STATE.term, vote: 0, commit: FIRST_STATE.index }, [], { data, metadata });
    shelf.disk.sync();
  }

  afterPowerCut(): Found {
    return this.found(this.shelf.afterPowerCut());
  }

  crash(survive: CrashSurvivors): CrashLoss {
    return this.shelf.crash(survive);
  }

  private found(opened: ReturnType<typeof SharedLog.open>): Found {
    if (!opened.ok) return opened;
    const { log } = opened;
    const { hardState, entries, snapshot } = log.of(this.region);
    const { metadata, cut } = log;
    const marks = snapshot === undefined ? 0 : 1;
    const repaired = cut !== undefined;
    const journal = new PartOfLog(log, this.region);
    return {
      ok: true,
      journal,
      metadata,
      hardState,
      entries,
      snapshot,
      repaired,
      cut,
      marks,
      records: entries.length,
      brokenSnapshots: [],
    };
  }
}

class PartOfLog implements Journal {
  private readonly log: SharedLog;
  private readonly region: number;

  constructor(log: SharedLog, region: number) {
    this.log = log;
    this.region = region;
  }

  get durable(): DurableSummary {
    return this.log.durable(this.region);
  }

  save(hardState: HardState | undefined, entries: readonly Entry[], snapshot: Snapshot | undefined): void {
    this.log.save(this.region, hardState, entries, snapshot);
  }

  saveSnapshot(snapshot: Snapshot): void {
    this.log.saveSnapshot(this.region, snapshot);
  }

  saveBorder(snapshot: Snapshot, region: number, data: Uint8Array, life?: number): boolean {
    return this.log.saveBorder(this.region, snapshot, region, data, life);
  }

  release(): void {
    this.log.purge();
  }
}

function isNew({ snapshot, tenure }: GroupLog): boolean {
  return snapshot === undefined && tenure === undefined;
}
