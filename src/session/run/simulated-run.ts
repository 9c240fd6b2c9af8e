/** The run itself: every frame so far, and at its end the simulation with the machines that it asks. */
import type { NodeConfig, NodeOutput } from '#node';
import { assert, type NodeId } from '#raft';
import { type Act, framesOfActs, type Scenario } from '#scenario';
import {
  type Command,
  type Frame,
  type FrameNumber,
  LIMITS,
  type RunLimit,
  type SimEvent,
  type Upcoming,
  type VirtualTime,
  type World,
} from '#sim';
import { type Scheduler, SLICE } from '../state/scheduler.ts';
import { NodeHosts } from '../workers/node-hosts.ts';
import { type Engine, singleGroupEngine } from './engine.ts';
import { Frames } from './frames.ts';
import type { StepResult } from './run.ts';

/** Called each time a build yields, with the frames made so far and the target. Returning false ends the build. */
export type ProgressCallback = (made: FrameNumber, target: FrameNumber) => boolean;

export class SimulatedRun {
  readonly frames: Frames;
  readonly engine: Engine;
  readonly hosts: NodeHosts;
  /** The output of the latest event that ran in the page; undefined if it asked no node. */
  lastOutput: NodeOutput | undefined;
  #scenario: Scenario;
  readonly #simulation: World;
  /** The event whose machine is being asked now. */
  #asking: SimEvent | undefined;
  /** The number of commands that `follow` has repeated. */
  #followedActs = 0;
  /** Set while a command waits for its frame. */
  #onNextFrame: (() => void) | undefined;

  private constructor(scenario: Scenario, engine: Engine, simulation: World, origin: Frame) {
    this.engine = engine;
    this.hosts = new NodeHosts(
      (id) => simulation.configOf(id),
      (config) => engine.createHost(config),
    );
    this.#scenario = scenario;
    this.#simulation = simulation;
    this.frames = new Frames(origin, scenario.cluster);
  }

  /** Frame 0 and nothing else yet, whatever acts the scenario has. */
  static origin(scenario: Scenario, origin?: Frame, engine: Engine = singleGroupEngine()): SimulatedRun {
    const simulation = engine.createWorld(scenario.cluster, scenario.seed);
    return new SimulatedRun({ ...scenario, acts: [] }, engine, simulation, origin ?? simulation.origin);
  }

  /**
   * Runs the scenario on local machines up to frame `head`, or on to the frame of its last act. `known`: frames of an earlier
   * run that had the same beginning; those objects are used again, so what is on the screen stays identical. Left early, it is a run up to there.
   * `onHead` is called at frame `head` if later commands remain; the same run then goes on growing.
   */
  static async build(
    scenario: Scenario,
    head: FrameNumber,
    known: readonly Frame[],
    scheduler: Scheduler,
    onProgress: ProgressCallback,
    engine: Engine,
    onHead?: (unfinished: SimulatedRun) => void,
  ): Promise<SimulatedRun> {
    const run = SimulatedRun.origin(scenario, known[0], engine);
    run.#scenario = scenario;
    const target = Math.min(Math.max(head, scenario.acts.length === 0 ? 0 : framesOfActs(scenario)), LIMITS.frames);
    let sliceEnd = scheduler.millis() + SLICE;
    let acts = 0;
    while (run.frames.head() < target && run.limitReached() === undefined) {
      const next = run.frames.head() + 1;
      const act = scenario.acts[acts];
      if (act !== undefined && act.after < next) {
        run.#simulation.act(act.command, act.at);
        acts += 1;
      }
      if (!(engine.program?.isRemote ? await run.#stepRemotely(known[next]) : run.#stepLocally(known[next]))) break;
      const isShown = onHead !== undefined && next === head && head < target;
      if (isShown) onHead(run);
      else if (scheduler.millis() < sliceEnd) continue;
      await scheduler.pause();
      if (!onProgress(run.frames.head(), target)) break;
      sliceEnd = scheduler.millis() + SLICE;
    }
    // A quiet run never reaches the frames that later acts follow. All done: the very object, so that `===` says "unchanged".
    // A run that ends at a limit keeps its later commands, so that saving or sharing it loses none.
    const keepsAll = acts === scenario.acts.length || run.limitReached() !== undefined;
    run.#scenario = keepsAll ? scenario : { ...scenario, acts: scenario.acts.slice(0, acts) };
    return run;
  }

  configOf(id: NodeId): NodeConfig {
    return this.#simulation.configOf(id);
  }

  scenario(): Scenario {
    return this.#scenario;
  }

  isAtEndOfRecording(): boolean {
    return this.frames.head() >= (this.engine.program?.lastFrame ?? Number.POSITIVE_INFINITY);
  }

  /** Returns the limit at which the run has ended, if any. */
  limitReached(): RunLimit | undefined {
    return this.#simulation.cost.limitReached(this.frames.head());
  }

  /** Time of the event being asked for, or else of the next one; undefined = the run is quiet. */
  due(): VirtualTime | undefined {
    return this.#asking?.time ?? this.#simulation.peek()?.time;
  }

  upcoming(): Upcoming | undefined {
    if (this.#asking === undefined) return this.#simulation.peek();
    const { event, node, time } = this.#asking;
    return { type: event.type, node, time };
  }

  /** One more frame. The only place where a run waits: for one machine at a time, so no machine's speed can change the order. */
  async step(): Promise<StepResult> {
    if (this.engine.program?.isRemote) return (await this.#stepRemotely(undefined)) ? 'stepped' : 'quiet';
    if (!this.hosts.hasWorkers()) return this.#stepLocally(undefined) ? 'stepped' : 'quiet';
    const event = this.#simulation.next();
    if (event === undefined) return 'quiet';
    this.#asking = event;
    const output = event.input && (await this.hosts.handle(event.node, event.input));
    this.#asking = undefined;
    if (event.input !== undefined && output === undefined) return 'lost';
    this.#push(this.#simulation.settle(event, output));
    return 'stepped';
  }

  /** The same without a wait, while all machines are local; false when the run is quiet. */
  stepLocally(): boolean {
    return this.#stepLocally(undefined);
  }

  /** Repeats the next event of `source`, which has the same frames so far and at least one more. */
  follow(source: SimulatedRun): void {
    const next = this.frames.head() + 1;
    const act = source.scenario().acts[this.#followedActs];
    if (act !== undefined && act.after < next) {
      this.#simulation.act(act.command, act.at);
      this.#followedActs += 1;
    }
    const hasStepped = this.#stepLocally(source.frames.unprojected(next));
    assert(hasStepped, 'a copy has every event of its run');
  }

  /** Returns the command as it would stand in the scenario if it were given at `now`. */
  nextAct(command: Command, now: VirtualTime): Act {
    const after = this.frames.head();
    return now > this.frames.last().time ? { after, command, at: now } : { after, command };
  }

  /** Does the command as the very next event. The scenario gains it together with its frame, and then `onDone` runs. */
  act(command: Command, now: VirtualTime, onDone?: () => void): Promise<StepResult> {
    const act = this.nextAct(command, now);
    this.#simulation.act(command, act.at);
    this.#onNextFrame = () => {
      this.#scenario = { ...this.#scenario, acts: [...this.#scenario.acts, act] };
      onDone?.();
    };
    return this.step();
  }

  /** One event on local machines, without a wait; false when the run is quiet. `known`: the frame that it is known to give. */
  #stepLocally(known: Frame | undefined): boolean {
    const event = this.isAtEndOfRecording() ? undefined : this.#simulation.next();
    if (event === undefined) return false;
    return this.#settle(event, event.input && this.hosts.localFor(event.node, event.input).handle(event.input), known);
  }

  /** The same for a remote program. Its nodes are local, and only their calls wait. */
  async #stepRemotely(known: Frame | undefined): Promise<boolean> {
    const event = this.#simulation.next();
    if (event === undefined) return false;
    this.#asking = event;
    const output = event.input && (await this.hosts.localFor(event.node, event.input).handleLater(event.input));
    this.#asking = undefined;
    return this.#settle(event, output, known);
  }

  #settle(event: SimEvent, output: NodeOutput | undefined, known: Frame | undefined): true {
    const frame = this.#simulation.settle(event, output);
    assert(known === undefined || known.hash === frame.hash, 'the same scenario gives the same frames');
    this.lastOutput = output;
    this.#push(known ?? frame);
    return true;
  }

  #push(frame: Frame): void {
    const onFrame = this.#onNextFrame;
    this.#onNextFrame = undefined;
    this.frames.push(frame);
    onFrame?.();
  }
}
