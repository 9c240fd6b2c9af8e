/** The loop of each replica after each of its events. */
import type { NodeOutput, Trace } from '#node';
import type { NodeId } from '#raft';
import { type Frame, type FrameNumber, lastAtMost, regionFrame } from '#sim';
import { machineOf } from './insides.ts';
import { IDLE_LOOP, type Loop, loopAfter } from './loop.ts';

export interface LoopReading {
  readonly before: Loop;
  readonly after: Loop;
  /** Undefined if the event is not this node's. */
  readonly trace: Trace | undefined;
}

/** Frames are added in ascending order. */
export class LoopLog {
  readonly #replicas = new Map<string, { readonly frame: FrameNumber; readonly trace: Trace; readonly loop: Loop }[]>();

  add(whole: Frame, ofMachine: NodeOutput, isAsync: boolean): void {
    for (const { region, output } of ofMachine.groups ?? [{ region: 1, output: ofMachine }]) {
      if (output.trace === undefined) continue;
      const frame = regionFrame(whole, region);
      const key = `${machineOf(frame)} ${region}`;
      const list = this.#replicas.get(key) ?? [];
      list.push({
        frame: frame.number,
        trace: output.trace,
        loop: loopAfter(list.at(-1)?.loop ?? IDLE_LOOP, frame, output.trace, isAsync),
      });
      this.#replicas.set(key, list);
    }
  }

  read(frame: FrameNumber, node: NodeId, region: number): LoopReading {
    const list = this.#replicas.get(`${node} ${region}`) ?? [];
    const place = lastAtMost(list.length, (each) => list[each]?.frame ?? 0, frame);
    const after = list[place]?.loop ?? IDLE_LOOP;
    if (list[place]?.frame !== frame) return { before: after, after, trace: undefined };
    return { before: list[place - 1]?.loop ?? IDLE_LOOP, after, trace: list[place].trace };
  }
}
