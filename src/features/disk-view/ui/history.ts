/** The readings of one node's disk at all frames so far. A step forward replays one event, and a step back is a lookup. */
import type { NodeId } from '#raft';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { DiskReader, type DiskReading, EMPTY_READING } from '../core/reader.ts';

/** The function returns undefined if one slice of time was not enough; the next call continues. */
export function diskHistory(session: Session, node: NodeId): (frame: FrameNumber) => DiskReading | undefined {
  const replay = session.replay();
  let readings: DiskReading[] = [];
  let reader: DiskReader | undefined;
  return (frame) => {
    replay.advance(frame, (copy) => {
      const [previous, current] = [1, 0].map((back) => copy.frames.unprojected(copy.frames.head() - back));
      if (previous === undefined || current === undefined) {
        [readings, reader] = [[EMPTY_READING], undefined];
        return;
      }
      const disk = copy.hosts.diskOf(node);
      reader ??= disk && new DiskReader(disk, copy.configOf(node), copy.scenario().cluster.regions.length > 0);
      const changed = current.regions?.filter((region, i) => region !== previous.regions?.[i]) ?? [current];
      const nodeFacts = changed.flatMap(({ event, facts }) => (event.type !== 'origin' && event.node === node ? facts : []));
      readings.push(reader?.read(nodeFacts) ?? EMPTY_READING);
    });
    return readings[frame];
  };
}
