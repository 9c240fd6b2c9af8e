/** One run of a program under observation. It ends at the first failure: of the program itself, of a rule, or of a safety property. */
import type { Program, Verdict } from '#node';
import { checkLinearizable, DrivenRun, History } from '#proof';
import { recordRun, type Scenario } from '#scenario';
import type { ClusterSetup, Command, Frame } from '#sim';
import { Referee } from '../referee/referee.ts';

/** The first stage with crashes. Before it, a program need not call `persist`. */
export const FIRST_STAGE_WITH_CRASHES = 4;

/** The most events of one run. */
export const EVENT_LIMIT = 60_000;

/** The maximum number of configurations that the linearizability checker visits for one key. */
const CONFIGURATIONS = 200_000;

/** The program to check, with its cluster and options. */
export interface Subject {
  readonly program: Program;
  /** The cluster that each run varies. It must have `algorithm`. */
  readonly cluster: ClusterSetup;
  /** False: only safety properties and progress are checked, so a program may depart from Figure 2. */
  readonly hasReferee: boolean;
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
  /** An upper estimate of the program's election timeout, in microseconds. */
  timeout = 300_000;
  readonly #referee: Referee | undefined;

  constructor({ program, hasReferee }: Subject, stage: number, cluster: ClusterSetup, seed: number) {
    this.stage = stage;
    this.#referee = hasReferee ? new Referee(stage >= FIRST_STAGE_WITH_CRASHES) : undefined;
    this.run = new DrivenRun(cluster, seed, (frame) => this.#watch(frame), { program });
  }

  get head(): Frame {
    return this.run.head;
  }

  /** Makes one frame. Returns false if the run has failed or no event is due. */
  step(): boolean {
    return this.failure === undefined && this.run.step();
  }

  act(...commands: readonly Command[]): void {
    for (const command of commands) if (this.failure === undefined) this.run.act(command);
  }

  /** Keeps the first failure. */
  fail(failure: Finding, end: number = this.head.number): void {
    if (this.failure !== undefined) return;
    this.failure = failure;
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
    const ruling = this.#referee?.judge(frame);
    if (ruling !== undefined) return this.fail(ruling, number);
    for (const call of frame.handled ?? []) {
      if (call.problem !== undefined) return this.fail(finding('program-failed', number, frame.event.node), number);
      for (const effect of call.effects) if (effect.type === 'setTimer') this.timeout = Math.max(this.timeout, effect.max * 1_000);
    }
    const [violation] = frame.violations;
    if (violation !== undefined) this.fail({ ...finding('violation', number, frame.event.node), field: violation.property }, number);
    else if (number >= EVENT_LIMIT) this.fail(finding('too-busy', Math.min(number, 300)), Math.min(number, 300));
  }
}
