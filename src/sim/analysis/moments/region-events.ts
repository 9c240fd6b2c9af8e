/** The key events of all regions in one sequence, and the region that each step is about. */

import type { FrameNumber, VirtualTime } from '../../command.ts';
import type { Frame } from '../../frame.ts';
import { regionFrame } from '../../regions/region-frame.ts';
import type { ClusterSetup } from '../../setup.ts';
import { type KeyEvent, KeyEvents } from './key-events.ts';
import { paceOf } from './pace.ts';
import type { StopEvents } from './stops.ts';

export interface RegionScene {
  readonly frame: FrameNumber;
  /** The default is 1. */
  readonly region?: number | undefined;
}

export class RegionEvents implements StopEvents {
  readonly #setup: ClusterSetup;
  readonly #byRegion = new Map<number, KeyEvents>();
  /** For each frame, the latest key event or round up to it. */
  readonly #latest = [{ frame: 0, region: 1, time: 0 }];

  constructor(setup: ClusterSetup) {
    this.#setup = setup;
  }

  /** Reads the frames that the run has gained since the last call. */
  extend(frames: readonly Frame[]): this {
    for (let number = this.#latest.length; number < frames.length; number += 1)
      this.#add(frames[number - 1] as Frame, frames[number] as Frame);
    return this;
  }

  /** Returns the region of the latest scene, key event or round. */
  regionAt(frame: FrameNumber, scenes: readonly RegionScene[] = []): number {
    const [event, scene] = [this.#latest[frame], scenes.findLast((each) => each.frame <= frame)];
    return (scene !== undefined && scene.frame >= (event?.frame ?? 0) ? scene : event)?.region ?? 1;
  }

  at(frame: FrameNumber): KeyEvent | undefined {
    return this.#eventsAt(frame)?.at(frame);
  }

  isIdleRound(frame: FrameNumber): boolean {
    return this.#eventsAt(frame)?.isIdleRound(frame) === true;
  }

  last(): FrameNumber {
    return Math.max(0, ...[...this.#byRegion.values()].map((events) => events.last()));
  }

  stopAfter(frame: FrameNumber): FrameNumber | undefined {
    for (let next = frame + 1; next < this.#latest.length; next += 1) if (this.#isStop(next)) return next;
    return undefined;
  }

  stopBefore(frame: FrameNumber): FrameNumber {
    for (let previous = frame - 1; previous > 0; previous -= 1) if (this.#isStop(previous)) return previous;
    return 0;
  }

  #isStop(frame: FrameNumber): boolean {
    return this.#eventsAt(frame)?.stopAfter(frame - 1) === frame;
  }

  #eventsAt(frame: FrameNumber): KeyEvents | undefined {
    const latest = this.#latest[frame];
    return latest?.frame === frame ? this.#byRegion.get(latest.region) : undefined;
  }

  #add(previous: Frame, { regions = [], number, time }: Frame): void {
    const latest = this.#latest.at(-1) as { frame: FrameNumber; region: number; time: VirtualTime };
    // The heartbeats of other regions would interrupt the story, unless its own region has fallen silent.
    const isSilent = time - latest.time > 3 * paceOf(this.#setup).election;
    let subject: number | undefined;
    regions.forEach((own, position) => {
      if (own.number !== number) return;
      const region = position + 1;
      const events = this.#byRegion.get(region) ?? new KeyEvents(this.#setup);
      this.#byRegion.set(region, events);
      const isKey = events.add(regionFrame(previous, region), own) !== undefined;
      const isRound = events.stopAfter(number - 1) === number && (region === latest.region || isSilent || !events.isIdleRound(number));
      // A fault of a node is an event in all its regions. The step is about the one in which the command was given.
      const isAddressed = own.event.type === 'command' && (own.event.command.region ?? 1) === region;
      if ((isKey || isRound) && (subject === undefined || isAddressed)) subject = region;
    });
    this.#latest.push(subject === undefined ? latest : { frame: number, region: subject, time });
  }
}
