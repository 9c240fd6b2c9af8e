/** A copy of the run whose nodes stay in the page, so that their disks and traces can be read. It continues from the frame that it last reached. */

import type { DiskPicture } from '#node';
import type { NodeId } from '#raft';
import type { FrameNumber } from '#sim';
import { type Scheduler, SLICE } from '../state/scheduler.ts';
import type { Engine } from './engine.ts';
import { SimulatedRun } from './simulated-run.ts';

/** A slice has at least this many events, so that a short jump never leaves a view waiting on a slow computer. */
const MIN_EVENTS = 250;

export class Replay {
  readonly #source: () => SimulatedRun;
  readonly #scheduler: Scheduler;
  #copy: SimulatedRun | undefined;

  constructor(source: () => SimulatedRun, scheduler: Scheduler) {
    this.#source = source;
    this.#scheduler = scheduler;
  }

  /**
   * Works for one slice of time, and returns true if the copy has reached or passed `target`. `onFrame` is called after each new frame;
   * if the run has changed before `target`, that begins again with frame 0. The run's program must not be remote.
   */
  advance(target: FrameNumber, onFrame?: (copy: SimulatedRun) => void): boolean {
    const source = this.#source();
    const last = Math.min(target, source.frames.head());
    const shared = Math.min(last, this.#copy?.frames.head() ?? 0);
    if (this.#copy === undefined || this.#copy.frames.unprojected(shared) !== source.frames.unprojected(shared)) {
      const engine: Engine = { ...source.engine, createHost: (config) => source.engine.createHost({ ...config, traces: true }) };
      this.#copy = SimulatedRun.origin(source.scenario(), source.frames.unprojected(0), engine);
      onFrame?.(this.#copy);
    }
    const sliceEnd = this.#scheduler.millis() + SLICE;
    for (let events = 1; this.#copy.frames.head() < last; events += 1) {
      this.#copy.follow(source);
      onFrame?.(this.#copy);
      if (events >= MIN_EVENTS && this.#scheduler.millis() >= sliceEnd) break;
    }
    return this.#copy.frames.head() >= last;
  }

  /** Returns undefined before the node's first start, and as soon as `isWanted` returns false. */
  async picture(node: NodeId, frame: FrameNumber, isWanted: () => boolean): Promise<DiskPicture | undefined> {
    if ((this.#copy?.frames.head() ?? 0) > frame) this.#copy = undefined;
    while (isWanted()) {
      // A concurrent call has moved the copy past this frame.
      if ((this.#copy?.frames.head() ?? 0) > frame) return new Replay(this.#source, this.#scheduler).picture(node, frame, isWanted);
      if (this.advance(frame)) return this.#copy?.hosts.pictureOf(node);
      await this.#scheduler.pause();
    }
    return undefined;
  }
}
