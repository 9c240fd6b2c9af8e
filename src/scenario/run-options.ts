/** Fetches the code that a scenario needs. The first page uses this module, and `run.ts` would bring it the code of Multi-Raft. */
import type { ProgramLoader } from '#node';
import type { RunOptions } from '#sim';
import type { Scenario } from './scenario.ts';

/** Returns the options that a scenario or a scenario file needs. Calls `loadProgram` only if its cluster runs etcd or a Raft program. */
export async function loadRunOptions({ cluster }: Pick<Scenario, 'cluster'>, loadProgram: ProgramLoader): Promise<RunOptions> {
  return cluster.etcd || cluster.algorithm !== undefined ? { program: await loadProgram(cluster) } : {};
}
