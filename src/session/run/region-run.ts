/** The live run as the selected region sees it. With a single Raft group it is the run itself. */
import {
  type ClusterSetup,
  type Command,
  type FrameNumber,
  foundingKeys,
  type Keys,
  nodeIn,
  regionOfKey,
  regionSetup,
  type Upcoming,
} from '#sim';
import type { Frames } from './frames.ts';
import { LiveRun } from './live-run.ts';

export class RegionRun extends LiveRun {
  /** From 1. */
  region = 1;
  #setup: { readonly of: ClusterSetup; readonly region: number; readonly seen: ClusterSetup } | undefined;

  /** From now on that region, or the first where there is none of that number. True: it is another one than before. */
  look(wanted: number): boolean {
    const before = this.region;
    this.region = this.#keys().some(({ region }) => region === wanted) ? wanted : 1;
    return this.region !== before;
  }

  override frames(): Frames {
    return super.frames().seenBy(this.region);
  }

  /** Who has which keys at the end of the run. */
  #keys(): readonly Keys[] {
    return super.frames().last().keys ?? foundingKeys(this.scenario().cluster);
  }

  /** The cluster as this region sees it; the same object until another one is looked at. */
  setup(): ClusterSetup {
    const { region } = this;
    const { cluster: of } = this.scenario();
    if (this.#setup?.of !== of || this.#setup.region !== region) this.#setup = { of, region, seen: regionSetup(of, region, this.#keys()) };
    return this.#setup.seen;
  }

  /** What comes after that frame; in another region that is all there is to say. */
  upcoming(cursor: FrameNumber): Upcoming | undefined {
    if (cursor < this.head()) {
      const frame = this.frames().at(cursor + 1);
      return { type: frame.event.type, node: nodeIn(frame), time: frame.time };
    }
    const next = this.simulated().upcoming();
    return next === undefined || (next.region ?? this.region) === this.region ? next : { ...next, type: 'elsewhere' };
  }

  /** The command with its region: a client finds that of its key, a person means the one that is looked at. */
  inRegion(command: Command): Command {
    const region = command.type === 'request' ? regionOfKey(this.#keys(), command.op.key) : (command.region ?? this.region);
    return region === 1 ? command : { ...command, region };
  }
}
