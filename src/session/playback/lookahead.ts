/**
 * Tells the pacer what is about to happen, by running an in-process copy of the run slightly ahead of it. The run's own nodes stay at the
 * playhead, so a new command invalidates only the copy.
 */

import { framesOfActs, type Scenario } from '#scenario';
import { type FrameNumber, type Moment, type Pace, paceOf, type VirtualTime } from '#sim';
import type { Frames } from '../run/frames.ts';
import type { LiveRun } from '../run/live-run.ts';
import type { SimulatedRun } from '../run/simulated-run.ts';
import type { Scheduler } from '../state/scheduler.ts';
import { awaitsOutput, isSteady, isWaiting } from './pending.ts';

/** The lookahead window, in minimum election timeouts. A follower starts an election within two. */
const AHEAD = 2.2;
/** While a client, a terminal or a disk is waiting, the window extends up to this far, so that the outcome is found. */
const MAX_WAIT: VirtualTime = 15_000_000;
/** Milliseconds of one animation frame that looking ahead may take. */
const SLICE = 4;
/** When the run has grown by this many frames the copy is rebuilt, so that it shares the run's frames again. */
const MAX_UNSHARED_FRAMES = 5_000;

/** The queries that playback pacing makes about future frames. */
export interface Lookahead {
  pace(): Pace;
  nodeCount(): number;
  /** Computes a little further if needed. Returns the time up to which events are known; infinite if nothing more happens by itself. */
  look(now: VirtualTime): VirtualTime;
  /** Resolves once the whole lookahead window after `now` is known, or cannot be computed. */
  lookFar(now: VirtualTime): Promise<void>;
  /** Returns the moments of the run, followed by the future ones that are known. */
  moments(): readonly Moment[];
  /** Returns the time of a past frame or a known future one. */
  timeOf(frame: FrameNumber): VirtualTime;
  /** Returns the frame of the scenario's first command after this frame. */
  commandAfter(frame: FrameNumber): FrameNumber | undefined;
  /** Returns the time between a frame and the next; 0 if the next is not known. */
  quietAfter(frame: FrameNumber): VirtualTime;
  /** Returns true if nothing but heartbeats is under way in this frame and in all known later ones. */
  isSteadyAfter(frame: FrameNumber): boolean;
}

export class RunLookahead implements Lookahead {
  readonly #run: LiveRun;
  readonly #scheduler: Scheduler;
  #copy: SimulatedRun | undefined;
  #builtTo = 0;
  /** The copies that are waiting for a remote program. */
  readonly #extending = new WeakSet<SimulatedRun>();
  /** The scenario that the copy replays, or is being built from. */
  #copiedScenario: Scenario | undefined;
  /** A scenario whose replay failed, so that no copy exists for it. */
  #unreplayableScenario: Scenario | undefined;

  constructor(run: LiveRun, scheduler: Scheduler) {
    this.#run = run;
    this.#scheduler = scheduler;
  }

  nodeCount(): number {
    return this.#run.frames().last().nodes.length;
  }

  pace(): Pace {
    return paceOf(this.#run.scenario().cluster);
  }

  look(now: VirtualTime): VirtualTime {
    const copy = this.#current();
    const end = this.#run.frames().last().time;
    if (copy === undefined) return end;
    const { election } = this.pace();
    const wantsMore = (): boolean => {
      const last = copy.frames.seenBy(this.#run.frames().region()).last();
      const moments = copy.frames.moments();
      const isAwaited = (moments.at(-1)?.time ?? 0) <= now && (isWaiting(last) || awaitsOutput(moments, now - MAX_WAIT));
      return last.time < now + Math.max(AHEAD * election, isAwaited ? MAX_WAIT : 0);
    };
    if (copy.engine.program?.isRemote) this.#extendRemotely(copy, wantsMore);
    else {
      const until = this.#scheduler.millis() + SLICE;
      while (wantsMore() && this.#scheduler.millis() < until) if (!copy.stepLocally()) return Number.POSITIVE_INFINITY;
      if (this.#run.head() - this.#builtTo > MAX_UNSHARED_FRAMES) this.#copiedScenario = undefined;
    }
    if (copy.due() === undefined) return Number.POSITIVE_INFINITY;
    const known = Math.max(end, copy.frames.last().time);
    // An unfinished search must not count as a whole window without events.
    return wantsMore() ? Math.min(known, now + election) : known;
  }

  /** Extends the copy in the background, because a remote program answers later. */
  #extendRemotely(copy: SimulatedRun, wantsMore: () => boolean): void {
    const extend = async () => {
      while (this.#copy === copy && wantsMore() && (await copy.step()) === 'stepped');
      this.#extending.delete(copy);
    };
    if (!this.#extending.has(copy)) {
      this.#extending.add(copy);
      extend().catch(() => {
        this.#unreplayableScenario = copy.scenario();
      });
    }
  }

  moments(): readonly Moment[] {
    return this.#known().moments();
  }

  timeOf(frame: FrameNumber): VirtualTime {
    return this.#known().at(frame).time;
  }

  commandAfter(frame: FrameNumber): FrameNumber | undefined {
    const act = this.#run.scenario().acts.find(({ after }) => after >= frame);
    return act && act.after + 1;
  }

  quietAfter(frame: FrameNumber): VirtualTime {
    return this.#known().quietAfter(frame);
  }

  isSteadyAfter(frame: FrameNumber): boolean {
    const frames = this.#known();
    for (let number = frame; number <= frames.head(); number += 1) if (!isSteady(frames.at(number))) return false;
    return true;
  }

  /** Returns the frames that reach further. Stepping extends the run but not the copy, so either can be ahead. */
  #known(): Frames {
    const own = this.#run.frames();
    // Only `look` builds a copy, so opening a link, stepping and constant speed cost no second run.
    const copied = this.#copiedScenario === this.#run.scenario() ? this.#copy?.frames : undefined;
    return copied !== undefined && copied.head() > own.head() ? copied.seenBy(own.region()) : own;
  }

  async lookFar(now: VirtualTime): Promise<void> {
    const isAhead = () => this.#current() !== undefined && this.look(now) >= now + AHEAD * this.pace().election;
    while (!isAhead() && this.#unreplayableScenario !== this.#run.scenario()) await this.#scheduler.pause();
  }

  /** Returns the copy, or undefined while it is being built. */
  #current(): SimulatedRun | undefined {
    const scenario = this.#run.scenario();
    if (this.#copiedScenario !== scenario) {
      // The commands of a link that was shown early are still being replayed.
      if (framesOfActs(scenario) > this.#run.head()) return undefined;
      this.#copiedScenario = scenario;
      this.#copy = undefined;
      void this.#make(scenario);
    }
    return this.#copy;
  }

  async #make(scenario: Scenario): Promise<void> {
    const isWanted = () => this.#copiedScenario === scenario && this.#run.scenario() === scenario;
    const copy = await this.#run.past(this.#run.head(), isWanted).catch(() => {
      // A disk was taken away from outside: the run is not what its scenario makes, so nothing can look ahead of it.
      this.#unreplayableScenario = scenario;
      return undefined;
    });
    if (copy === undefined) return;
    this.#copy = copy;
    this.#builtTo = copy.frames.head();
  }
}
