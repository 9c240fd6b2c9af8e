/** One run of a program under observation. It ends at the first failure: of the program itself, of a rule that protects safety, or of a safety property. */
import type { CompletedCall, Program, Verdict } from '#node';
import { checkLinearizable, DrivenRun, History } from '#proof';
import type { NodeId, Term } from '#raft';
import { recordRun, type Scenario } from '#scenario';
import type { ClusterSetup, Command, Frame } from '#sim';
import { isLeaderRequest } from '../adapter/observer.ts';
import { Referee, type Ruling } from '../referee/referee.ts';
import type { RuleId } from '../referee/rules.ts';
import { Timing, type TimingProfile } from '../referee/timing.ts';
import { likelyCause } from './cause.ts';

/** The first stage with crashes. Before it, a program need not call `persist`. */
export const FIRST_STAGE_WITH_CRASHES = 4;

/** The most events of one run, not counting timers, the requests that they send and the replies to those. */
const BUSY_LIMIT = 60_000;

/** The most messages in flight. A program that sends more has its messages multiply, and every further step would be slow. */
const FLOOD_LIMIT = 5_000;

/** The most events of a run in which only safety matters, so that endless messages cannot hold up the search. */
const SAFETY_RUN_LIMIT = 4_000;

/** A node's log must shrink at least once in this many calls of `onSnapshot`. */
export const MOST_IGNORED_SNAPSHOTS = 5;

/** After these problems a program may be unable to answer again, or each attempt would take seconds. */
const FATAL = ['time', 'memory', 'exited', 'not-json', 'extra-line', 'output-size'];

export function isUnsafe({ rule }: { readonly rule: string }): boolean {
  return rule === 'violation' || rule === 'not-linearizable';
}

/** The maximum number of configurations that the linearizability checker visits for one key. */
const CONFIGURATIONS = 200_000;

/** The program to check, with its cluster and options. */
export interface Subject {
  readonly program: Program;
  /** The cluster that each run varies. It must have `algorithm`. */
  readonly cluster: ClusterSetup;
  /** False: only safety properties and progress are checked, so a program may depart from Figure 2. */
  readonly hasReferee: boolean;
  /** What a first run has shown of the program's timers. */
  readonly timing?: TimingProfile | undefined;
  /** The rules from which a departure ends a run. Other departures are only recorded. */
  readonly stopsAt?: readonly RuleId[] | undefined;
  /** True: a stall is no failure, and an exception only stops its node. */
  readonly isSafetyOnly?: boolean | undefined;
}

/** Given logs fix the size of their cluster. */
export function sized(cluster: ClusterSetup, voters: number): ClusterSetup {
  return { ...cluster, voters: cluster.given?.length ?? voters };
}

export type Finding = Omit<Verdict, 'stage'>;

/** Returns a finding without values. */
export function finding(rule: string, frame: number, node = 0): Finding {
  return { rule, frame, node, field: '', found: '', expected: '' };
}

export class Trial {
  readonly stage: number;
  readonly run: DrivenRun;
  readonly frames: Frame[] = [];
  failure: Finding | undefined;
  /** The last frame that a report of the failure needs. */
  end = 0;
  /** The frame at which the run ends without a failure. */
  limit: number;
  /** The events that the program's timers account for. */
  timedEvents = 0;
  readonly timing: Timing;
  readonly isSafetyOnly: boolean;
  /** The requests per second of the idle cluster, if the run has measured them. */
  idleRate: number | undefined;
  /** By node: the latest term in which its process has had a request from the leader. */
  readonly heardIn = new Map<NodeId, Term>();
  readonly #referee: Referee | undefined;
  readonly #stopsAt: readonly RuleId[];
  /** The first departure from each rule. */
  readonly #departures = new Map<RuleId, Ruling>();
  readonly #ignoredSnapshots = new Map<NodeId, number>();

  constructor(
    { program, hasReferee, timing, stopsAt = [], isSafetyOnly = false }: Subject,
    stage: number,
    cluster: ClusterSetup,
    seed: number,
  ) {
    this.stage = stage;
    this.timing = new Timing(timing);
    this.isSafetyOnly = isSafetyOnly;
    this.limit = isSafetyOnly ? SAFETY_RUN_LIMIT : Number.POSITIVE_INFINITY;
    this.#referee = hasReferee ? new Referee(stage >= FIRST_STAGE_WITH_CRASHES, this.timing) : undefined;
    this.#stopsAt = stopsAt;
    this.run = new DrivenRun(sized(cluster, cluster.voters), seed, (frame) => this.#watch(frame), { program });
  }

  get head(): Frame {
    return this.run.head;
  }

  /** An upper estimate of the program's election timeout, in microseconds. */
  get timeout(): number {
    return 1_000 * this.timing.timeout;
  }

  /** The rules from which the program has departed, in order. */
  get departures(): readonly RuleId[] {
    return [...this.#departures.keys()];
  }

  get isOver(): boolean {
    return this.failure !== undefined || this.head.number >= this.limit;
  }

  /** True if the last call had a problem after which the program should not be asked again. */
  get isBroken(): boolean {
    return FATAL.includes(this.head.handled?.at(-1)?.problem?.kind ?? '');
  }

  /** Makes one frame. Returns false if the run is over or no event is due. */
  step(): boolean {
    return !this.isOver && this.run.step();
  }

  /** Runs until every node has started, except those that are given as down. */
  boot(): void {
    const { given } = this.run.cluster;
    while (this.head.nodes.some(({ id, incarnation }) => incarnation === 0 && !given?.[id - 1]?.down) && this.step());
  }

  act(...commands: readonly Command[]): void {
    for (const command of commands) if (!this.isOver) this.run.act(command);
  }

  /** The first departure from each rule, up to the end of the run. */
  get rulings(): readonly Ruling[] {
    return [...this.#departures.values()].filter(({ frame }) => frame <= this.end);
  }

  /** Records a departure. Without the referee there are none. */
  depart(ruling: Ruling, end: number = this.head.number): void {
    if (this.#referee === undefined || this.failure !== undefined) return;
    if (this.#stopsAt.includes(ruling.rule)) [this.failure, this.end] = [ruling, end];
    else if (!this.#departures.has(ruling.rule)) this.#departures.set(ruling.rule, ruling);
  }

  /** Keeps the first failure, with its likely cause among `suspects`. */
  fail(failure: Finding, end: number = this.head.number, suspects: readonly Ruling[] = [...this.#departures.values()]): void {
    if (this.failure !== undefined || (this.isSafetyOnly && !isUnsafe(failure) && !this.isBroken)) return;
    const cause = likelyCause(failure.rule === 'violation' ? failure.field : failure.rule, suspects);
    this.failure = cause === undefined ? failure : { ...failure, cause: { rule: cause.rule, node: cause.node } };
    this.end = end;
  }

  checkHistory(): void {
    if (this.failure !== undefined) return;
    const history = new History();
    for (const frame of this.frames) history.note(frame);
    const verdict = checkLinearizable(history.operations(), CONFIGURATIONS);
    if (verdict.verdict !== 'illegal') return;
    const frame = Math.min(this.head.number, verdict.calls.find(({ call }) => call === verdict.blocked)?.ended ?? this.head.number);
    this.fail(finding('not-linearizable', frame), frame);
  }

  /** Returns the failed run as a scenario that plays without the program. */
  recorded(): Scenario {
    const verdict = { stage: this.stage, ...(this.failure as Finding) };
    return recordRun(this.run.scenario('own-raft'), this.frames.slice(0, this.end + 1), { verdict });
  }

  #watch(frame: Frame): void {
    this.frames.push(frame);
    if (this.failure !== undefined || frame.event.type === 'origin') return;
    const { number } = frame;
    this.#judge(frame);
    if (this.failure !== undefined) return;
    for (const call of frame.handled ?? []) {
      if (call.problem !== undefined) this.fail(finding('program-failed', number, frame.event.node), number);
      else this.#noteCall(call, frame.event.node, number);
    }
    const [violation] = frame.violations;
    if (violation !== undefined) this.fail({ ...finding('violation', number, frame.event.node), field: violation.property }, number);
    else if (number - this.timedEvents >= BUSY_LIMIT || frame.flights.length >= FLOOD_LIMIT) this.#endAsTooBusy();
  }

  #endAsTooBusy(): void {
    if (this.isSafetyOnly) this.limit = this.head.number;
    const shown = Math.min(300, this.head.number);
    this.fail(finding('too-busy', shown), shown);
  }

  #judge(frame: Frame): void {
    const rulings = this.#referee?.judge(frame) ?? [];
    const breach = rulings.find(({ isBreach }) => isBreach);
    // If the call itself departs from the broken rule, the departures after that one are consequences.
    const own = rulings.findIndex((ruling) => ruling.rule === breach?.rule);
    const departures = rulings.filter((ruling, at) => ruling !== breach && (own < 0 || at < own || this.#stopsAt.includes(ruling.rule)));
    for (const ruling of departures) this.depart(ruling, frame.number);
    if (breach === undefined) return;
    // Such a call needs no other cause, unless its node has started in a wrong state.
    const isSuspect = ({ rule, frame: at }: Ruling): boolean =>
      rulings[own] === breach || at === frame.number || (rule === 'snapshot-restart' && rule !== breach.rule);
    this.fail(breach, frame.number, [...this.#departures.values()].filter(isSuspect));
  }

  #noteCall(call: CompletedCall, node: NodeId, frame: number): void {
    const { input, before, after, effects } = call;
    if (this.#referee === undefined) this.timing.note(call);
    if (input.type === 'timer') this.timedEvents += 1 + 2 * effects.filter((effect) => 'args' in effect).length;
    if (input.type === 'start') this.heardIn.delete(node);
    if (isLeaderRequest(input) && input.args.term === after.currentTerm) this.heardIn.set(node, after.currentTerm);
    if (input.type === 'start' || after.snapshot?.index !== before.snapshot?.index) this.#ignoredSnapshots.delete(node);
    else if (input.type === 'snapshot' && this.#referee !== undefined) {
      const ignored = (this.#ignoredSnapshots.get(node) ?? 0) + 1;
      this.#ignoredSnapshots.set(node, ignored);
      if (ignored >= MOST_IGNORED_SNAPSHOTS) this.fail(finding('not-compacted', frame, node), frame);
    }
  }
}
