/** Every frame so far, by number and by time. Looking back is an index. */

import {
  type ClusterSetup,
  changeFrame,
  type Frame,
  type FrameNumber,
  type KeyEvents,
  lastAtMost,
  type Moment,
  Moments,
  RegionEvents,
  regionFrame,
  regionSetup,
  type VirtualTime,
} from '#sim';

/** Invariant: frame n stands at place n; times never fall. */
export class Frames {
  readonly #frames: Frame[];
  readonly #setup: ClusterSetup;
  #moments: Moments;
  #regionEvents: RegionEvents | undefined;
  #region = 1;
  /** Of a run with many groups: the frames as the region that is looked at sees them, made when they are asked for. */
  #seen: Frame[] = [];

  constructor(origin: Frame, setup: ClusterSetup) {
    this.#frames = [origin];
    this.#setup = setup;
    this.#moments = new Moments(setup);
  }

  /** The region that is looked at, where there are many. */
  region(): number {
    return this.#region;
  }

  /** The same frames, as that region sees them from now on. */
  seenBy(region: number): this {
    if (region === this.#region) return this;
    this.#region = region;
    this.#seen = [];
    this.#moments = new Moments(regionSetup(this.#setup, region, this.#frames.at(-1)?.keys));
    for (let number = 1; number <= this.head(); number += 1) this.#moments.add(this.at(number - 1), this.at(number));
    return this;
  }

  head(): FrameNumber {
    return this.#frames.length - 1;
  }

  last(): Frame {
    return this.at(this.head());
  }

  /** Time in which nothing at all happens after a frame; 0 where the next one is not known. */
  quietAfter(number: FrameNumber): VirtualTime {
    return number < this.head() ? this.at(number + 1).time - this.at(number).time : 0;
  }

  /** The frame with that number; the nearest one that exists when there is none. */
  at(number: FrameNumber): Frame {
    const place = Math.max(0, Math.min(number, this.#frames.length - 1));
    const frame = this.#frames[place] as Frame;
    if (frame.regions === undefined) return frame;
    // Its hash stays that of the whole run.
    const seen = this.#seen[place] ?? changeFrame(regionFrame(frame, this.#region), { hash: frame.hash });
    this.#seen[place] = seen;
    return seen;
  }

  /** Frames 0..number, of all regions; none when it is negative. */
  upTo(number: FrameNumber): readonly Frame[] {
    return this.#frames.slice(0, number + 1);
  }

  /** Returns the frame with all regions, which is the same object whichever region is shown. */
  unprojected(number: FrameNumber): Frame | undefined {
    return this.#frames[number];
  }

  push(frame: Frame): void {
    const before = this.last();
    this.#frames.push(frame);
    this.#moments.add(before, this.last());
  }

  /** Number of the last frame at or before that time. */
  numberAt(time: VirtualTime): FrameNumber {
    return Math.max(
      0,
      lastAtMost(this.#frames.length, (number) => this.at(number).time, time),
    );
  }

  /** The first frame after `from`, up to `to`, that breaks a property which was whole at `from`; undefined if none does. */
  firstBroken(from: FrameNumber, to: FrameNumber): Frame | undefined {
    const { violations } = this.at(from);
    if (this.at(to).violations.length === violations.length) return undefined;
    let number = from + 1;
    while (this.at(number).violations.length === violations.length) number += 1;
    return this.at(number);
  }

  keyEvents(): KeyEvents {
    return this.#moments.keyEvents;
  }

  /** Returns the key events of all regions; undefined in a cluster with one group. */
  regionEvents(): RegionEvents | undefined {
    if (this.#setup.regions.length > 0) this.#regionEvents ??= new RegionEvents(this.#setup);
    return this.#regionEvents?.extend(this.#frames);
  }

  /** What there is to tell, ascending by frame; the same list until something is added. */
  moments(): readonly Moment[] {
    return this.#moments.all();
  }
}
