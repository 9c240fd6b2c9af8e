/** The built-in program of `algorithm: paper`: raft.ts or raft-with-snapshots.ts, with the cluster's timing. */
import type { Program } from '#node';
import type { Env, Saved } from '../adapter/host.ts';
import { builtInProgram } from '../adapter/program-node.ts';
import { Raft } from './raft.ts';
import { Raft as RaftWithSnapshots } from './raft-with-snapshots.ts';

export const PAPER_PROGRAM: Program = builtInProgram(({ electionTick, electionSpread = electionTick, heartbeatTick, algorithm }) => {
  if (algorithm?.name !== 'paper') throw new Error(`A cluster with algorithm "${algorithm?.name}" needs its own program.`);
  const millis = (ticks: number): number => (ticks * algorithm.tick) / 1_000;
  const Base: typeof Raft = algorithm.snapshots ? RaftWithSnapshots : Raft;
  return class extends Base {
    constructor(env: Env, saved: Saved) {
      super(env, saved, { election: millis(electionTick), heartbeat: millis(heartbeatTick) });
    }

    override resetElectionTimer(): void {
      this.env.setTimer('election', millis(electionTick), millis(electionTick + electionSpread));
    }
  };
});
