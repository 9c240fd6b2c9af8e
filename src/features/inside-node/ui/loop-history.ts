/** The node loops at all frames so far. Frames hold no Readys, so they are read from a copy of the run whose nodes record traces. */

import type { Trace } from '#node';
import type { NodeId } from '#raft';
import type { Session } from '#session';
import { type FrameNumber, lastAtMost, regionFrame } from '#sim';
import { IDLE_LOOP, type Loop, loopAfter, machineOf } from '../core/index.ts';
import type { LoopReading } from '../view/index.ts';

interface Recorded {
  readonly frame: FrameNumber;
  readonly trace: Trace;
  readonly loop: Loop;
}

/** Returns undefined if one slice of time was not enough; the next call continues. */
export type LoopHistory = (frame: FrameNumber, node: NodeId, region: number) => LoopReading | undefined;

export function loopHistory(replay: ReturnType<Session['replay']>): LoopHistory {
  const replicas = new Map<string, Recorded[]>();
  const record: Parameters<typeof replay.advance>[1] = (copy) => {
    const number = copy.frames.head();
    if (number === 0) replicas.clear();
    const whole = copy.frames.unprojected(number);
    if (whole === undefined || copy.lastOutput === undefined) return;
    for (const { region, output } of copy.lastOutput.groups ?? [{ region: 1, output: copy.lastOutput }]) {
      if (output.trace === undefined) continue;
      const frame = regionFrame(whole, region);
      const key = `${machineOf(frame)} ${region}`;
      const list = replicas.get(key) ?? [];
      const loop = loopAfter(list.at(-1)?.loop ?? IDLE_LOOP, frame, output.trace, copy.scenario().cluster.asyncStorageWrites);
      list.push({ frame: number, trace: output.trace, loop });
      replicas.set(key, list);
    }
  };
  return (frame, node, region) => {
    if (!replay.advance(frame, record)) return undefined;
    const list = replicas.get(`${node} ${region}`) ?? [];
    const place = lastAtMost(list.length, (each) => list[each]?.frame ?? 0, frame);
    const after = list[place]?.loop ?? IDLE_LOOP;
    if (list[place]?.frame !== frame) return { before: after, after, trace: undefined };
    return { before: list[place - 1]?.loop ?? IDLE_LOOP, after, trace: list[place].trace };
  };
}
