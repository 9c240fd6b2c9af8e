/** After a reload: do the disks hold what the frames say is durable? */
import type { NodeId } from '#raft';
import type { Scheduler } from '../state/scheduler.ts';
import type { DiskFiles, NodePool } from '../workers/machines.ts';
import { sameFiles } from '../workers/same-files.ts';
import { SimulatedRun } from './simulated-run.ts';

/**
 * A tab that is killed has no time to note its last events, but its machines wrote them. So a disk may be ahead of the saved
 * head by what fits into the time between two notes.
 */
const EVENTS_AHEAD = 500;

/** Machines, ascending. */
interface DiskDifferences {
  /** The browser has nothing of them any more. */
  readonly gone: readonly NodeId[];
  /** What is there is something else. */
  readonly changed: readonly NodeId[];
}

/** The machines whose disks are not as the frames say. `run` has local machines and stands at the saved head. */
export async function differingDisks(run: SimulatedRun, pool: NodePool, scheduler: Scheduler): Promise<DiskDifferences> {
  const ids = [...run.hosts.durableFiles().keys()].sort((a, b) => a - b);
  const disks = new Map(await Promise.all(ids.map(async (id) => [id, await pool.inspect(id, run.configOf(id))] as const)));
  let differing = stillDiffering(ids, run, disks);
  if (differing.length === 0) return { gone: [], changed: [] };
  const ahead = await SimulatedRun.build(run.scenario(), run.frames.head(), [], scheduler, () => true, run.engine);
  for (let made = 0; made < EVENTS_AHEAD && differing.length > 0; made += 1) {
    if ((await ahead.step()) !== 'stepped') break;
    differing = stillDiffering(differing, ahead, disks);
  }
  const isGone = (id: NodeId) => disks.get(id)?.files.length === 0;
  return { gone: differing.filter(isGone), changed: differing.filter((id) => !isGone(id)) };
}

/** Returns the nodes among `ids` whose disks differ from their durable files in `run`. */
function stillDiffering(ids: readonly NodeId[], run: SimulatedRun, disks: ReadonlyMap<NodeId, DiskFiles | undefined>): readonly NodeId[] {
  const durable = run.hosts.durableFiles();
  return ids.filter((id) => {
    const found = disks.get(id);
    return found !== undefined && !sameFiles(found, durable.get(id));
  });
}
