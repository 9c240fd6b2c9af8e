/** The node loops at all frames so far. Frames hold no Readys, so they are read from a copy of the run whose nodes record traces. */

import type { NodeId } from '#raft';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { LoopLog, type LoopReading } from '../core/index.ts';

/** Returns undefined if one slice of time was not enough; the next call continues. */
export type LoopHistory = (frame: FrameNumber, node: NodeId, region: number) => LoopReading | undefined;

export function loopHistory(replay: ReturnType<Session['replay']>): LoopHistory {
  let log = new LoopLog();
  const record: Parameters<typeof replay.advance>[1] = (copy) => {
    const frame = copy.frames.unprojected(copy.frames.head());
    if (frame?.number === 0) log = new LoopLog();
    if (frame && copy.lastOutput) log.add(frame, copy.lastOutput, copy.scenario().cluster.asyncStorageWrites);
  };
  return (frame, node, region) => (replay.advance(frame, record) ? log.read(frame, node, region) : undefined);
}
