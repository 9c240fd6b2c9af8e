/**
 * The placement driver, modelled on TiKV's PD. It receives reports from nodes and leaders, and returns the steps that leaders should carry
 * out. It is deterministic, and its callers supply the time. It never changes a region itself, but asks the region's leader, and repeats
 * the request until a report shows that the step is done.
 */
import type { NodeId } from '#raft';
import type { VirtualTime } from '../../command.ts';
import { balanceLeader } from './balance-leader.ts';
import { balanceRegion } from './balance-region.ts';
import { hotRegion } from './hot-region.ts';
import { hasLeader, hasMajority, isTarget, type PlacementState, type ReplicaMove, silence } from './known.ts';
import type { EndedOperator, Operator, OperatorOutcome, Proposal, SchedulerDecision, SchedulerRefusal } from './operator.ts';
import { repair } from './repair.ts';
import { type KnownMachine, type KnownRegion, type RegionReport, staleBy } from './reports.ts';
import { type PlacementRules, SCHEDULERS, type Scheduler } from './rules.ts';
import { changesBy, nextStep, type OperatorStep, stepsOf, votersAfter } from './steps.ts';

const DECIDE: Readonly<Record<Scheduler, (known: PlacementState) => SchedulerDecision>> = {
  repair,
  'balance-leader': balanceLeader,
  'balance-region': balanceRegion,
  'hot-region': hotRegion,
};

/** A request that a region's leader carry out a step. It is valid only while the region has the reported `epoch`. */
export interface StepRequest {
  readonly region: number;
  readonly leader: NodeId;
  readonly goal: Operator['goal'];
  readonly step: OperatorStep;
  readonly epoch: RegionReport['info']['epoch'];
}

/** The number of finished operators that are kept for display. */
const REMEMBERED = 8;

export class Placement {
  private known: PlacementState;
  /** The operators that finished most recently, oldest first. */
  ended: readonly EndedOperator[] = [];
  /** The reason why each scheduler proposes no further operator at present. */
  refusals: Readonly<Partial<Record<Scheduler, SchedulerRefusal>>> = {};

  constructor(rules: PlacementRules) {
    this.known = { now: 0, rules, regions: [], machines: [], operators: [], moved: [] };
  }

  get operators(): readonly Operator[] {
    return this.known.operators;
  }

  get machines(): readonly KnownMachine[] {
    return this.known.machines;
  }

  hearNode(node: NodeId, at: VirtualTime): void {
    this.setMachine({ isLeaving: false, ...this.known.machines.find((machine) => machine.node === node), node, heard: at });
  }

  /** Begins to drain a node, so that its replicas move elsewhere, or stops doing so if `isLeaving` is false. */
  empty(node: NodeId, isLeaving: boolean, at: VirtualTime): void {
    this.setMachine({ heard: at, ...this.known.machines.find((machine) => machine.node === node), node, isLeaving });
  }

  private setMachine(machine: KnownMachine): void {
    const others = this.known.machines.filter(({ node }) => node !== machine.node);
    this.known = { ...this.known, machines: [...others, machine].sort((a, b) => a.node - b.node) };
  }

  /**
   * Records a leader's report, and forgets the older regions that overlap it. Returns false, and changes nothing, if the report is stale.
   */
  hearRegion(report: RegionReport, at: VirtualTime): boolean {
    const { regions, rules } = this.known;
    if (staleBy(report, regions) !== undefined) return false;
    const before = regions.find(({ info }) => info.region === report.info.region);
    const hot = report.written >= rules.hotWrites ? (before?.hot ?? 0) + 1 : 0;
    const others = regions.filter((other) => other !== before && staleBy(other, [report]) === undefined);
    const now: KnownRegion = { ...report, hot, heard: at };
    this.known = { ...this.known, regions: [...others, now].sort((a, b) => (a.info.from < b.info.from ? -1 : 1)) };
    return true;
  }

  /** Advances every operator, lets the schedulers propose new ones, and returns the requests to send to leaders now. */
  decide(now: VirtualTime): readonly StepRequest[] {
    const moved = this.known.moved.filter(({ at }) => now - at < this.known.rules.within);
    this.known = { ...this.known, now, moved };
    for (const operator of this.known.operators) this.follow(operator);
    this.refusals = Object.fromEntries(SCHEDULERS.map((scheduler) => [scheduler, this.schedule(scheduler)]));
    return this.known.operators.flatMap((operator) => this.ask(operator));
  }

  /** Starts a scheduler's operators, up to its limit. Returns the reason why it starts no more. */
  private schedule(by: Scheduler): SchedulerRefusal {
    const most = this.known.rules.most[by];
    for (;;) {
      if (this.known.operators.filter((operator) => operator.by === by).length >= most) return { type: 'operators', most };
      const answer = DECIDE[by](this.known);
      if ('refusal' in answer) return answer.refusal;
      this.begin(answer.proposal);
    }
  }

  private begin(proposal: Proposal): void {
    const { now, moved, operators } = this.known;
    const { add, remove } = proposal.goal;
    const epoch = this.regionOf(proposal)?.info.epoch.members ?? 0;
    const more: readonly ReplicaMove[] = [
      ...(add === undefined ? [] : [{ node: add, at: now, isAdded: true }]),
      ...(remove === undefined ? [] : [{ node: remove, at: now, isAdded: false }]),
    ];
    const operator = this.withNextStep({ ...proposal, epoch, steps: [], step: undefined, since: now, asked: 0 });
    this.known = { ...this.known, moved: [...moved, ...more], operators: [...operators, operator] };
  }

  private regionOf({ region }: Proposal): KnownRegion | undefined {
    return this.known.regions.find(({ info }) => info.region === region);
  }

  private withNextStep(operator: Operator): Operator {
    const region = this.regionOf(operator);
    const step = region && nextStep(region, operator.goal, (node) => isTarget(this.known, node));
    if (step?.name === operator.step?.name && step?.node === operator.step?.node) return operator;
    // The list of steps includes a transfer only if that is the goal, or if the leader is the replica to be removed.
    const needsTransfer =
      region?.leader === operator.goal.remove || operator.steps.includes('transfer') || operator.goal.lead !== undefined;
    const steps = stepsOf(operator.goal).filter((name) => name !== 'transfer' || needsTransfer);
    return { ...operator, steps, step, since: this.known.now, asked: 0 };
  }

  private follow(before: Operator): void {
    const operator = this.withNextStep(before);
    const outcome = this.outcomeOf(operator);
    const others = this.known.operators;
    if (outcome !== undefined) this.ended = [...this.ended, { operator, outcome, at: this.known.now }].slice(-REMEMBERED);
    const operators = others.flatMap((each) => (each !== before ? each : outcome === undefined ? operator : []));
    this.known = { ...this.known, operators };
  }

  private outcomeOf(operator: Operator): OperatorOutcome | undefined {
    const { now, rules } = this.known;
    const { goal, step, since, epoch } = operator;
    const region = this.regionOf(operator);
    if (region !== undefined && step === undefined) return 'done';
    if (region === undefined || step === undefined || region.info.epoch.members - epoch > changesBy(region, goal)) return 'changed';
    const isLost = goal.lead === undefined ? silence(this.known, goal.add ?? 0) >= rules.down : !isTarget(this.known, goal.lead);
    if (isLost) return 'node-down';
    return now - since > (step.name === 'snapshot' ? rules.snapshotStep : rules.step) ? 'timeout' : undefined;
  }

  /**
   * Returns the request for an operator's current step, if one is due. A snapshot needs no request, and a region without a leader cannot
   * take one. No step may leave a region without a majority of connected voters.
   */
  private ask(operator: Operator): readonly StepRequest[] {
    const { now, rules } = this.known;
    const { step, asked, goal } = operator;
    const region = this.regionOf(operator);
    if (region === undefined || step === undefined || step.name === 'snapshot' || !hasLeader(this.known, region)) return [];
    if ((step.name === 'transfer' && step.node === 0) || (asked > 0 && now - asked < rules.repeat)) return [];
    if (!hasMajority(this.known, votersAfter(region, step, goal))) return [];
    this.known = { ...this.known, operators: this.known.operators.map((each) => (each === operator ? { ...each, asked: now } : each)) };
    return [{ region: operator.region, leader: region.leader, goal, step, epoch: region.info.epoch }];
  }
}
