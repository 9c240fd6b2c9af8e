/** Loads the code that a cluster needs. A single Raft group is part of the first page; Multi-Raft and etcd are fetched on demand. */
import { type MemoryHost, type NodeConfig, type Program, type ProgramLoader, singleGroupHost } from '#node';
import { assert } from '#raft';
import { type ClusterSetup, Simulation, type World } from '#sim';
import { NotFetched } from '../not-fetched.ts';

/** Creates the simulation and the in-process nodes of a run. */
export interface Engine {
  createWorld(cluster: ClusterSetup, seed: number): World;
  createHost(config: NodeConfig): MemoryHost;
  readonly program?: Program | undefined;
}

/** Returns an engine for clusters without regions. `program` is needed if they run etcd or a Raft program. */
export function singleGroupEngine(program?: Program): Engine {
  return {
    createWorld: (cluster, seed) => {
      assert(cluster.regions.length === 0, 'a cluster with regions needs the engine that loadEngine() returns');
      return new Simulation(cluster, seed);
    },
    createHost: (config) => singleGroupHost(config, program),
    program,
  };
}

/** Rejects with `NotFetched` if the code cannot be downloaded; the next call tries again. */
export function loadEngine(cluster: ClusterSetup, loadProgram: ProgramLoader): Promise<Engine> {
  const download = (): Promise<Engine> => importEngine(cluster, loadProgram);
  return download().catch((error: unknown) => {
    // A failed import is a TypeError in every browser. Another error, such as a program that this build lacks, would never pass.
    throw error instanceof TypeError ? new NotFetched(error, download) : error;
  });
}

async function importEngine(cluster: ClusterSetup, loadProgram: ProgramLoader): Promise<Engine> {
  if (cluster.regions.length > 0) return (await import('./multi-raft-engine.ts')).MULTI_RAFT_ENGINE;
  return singleGroupEngine(cluster.etcd || cluster.algorithm !== undefined ? await loadProgram(cluster) : undefined);
}
