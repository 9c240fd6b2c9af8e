/** The built-in program of `algorithm: paper`: raft.ts or raft-with-snapshots.ts, with the cluster's timing. */
import type { Program } from '#node';
import type { Env, Saved } from '../adapter/host.ts';
import { builtInProgram } from '../adapter/program-node.ts';
import { Raft } from './raft.ts';
import { Raft as RaftWithSnapshots } from './raft-with-snapshots.ts';

/** Figure 2 lets a request carry fewer entries than the follower lacks. Only then can it end before leaderCommit. */
function withSingleEntries(env: Env): Env {
  return { ...env, appendEntries: (to, args) => env.appendEntries(to, { ...args, entries: args.entries.slice(0, 1) }) };
}

export const PAPER_PROGRAM: Program = builtInProgram((config) => {
  const { electionTick, electionSpread = electionTick, heartbeatTick, algorithm, maxSizePerMsg } = config;
  if (algorithm?.name !== 'paper') throw new Error(`A cluster with algorithm "${algorithm?.name}" needs its own program.`);
  const millis = (ticks: number): number => (ticks * algorithm.tick) / 1_000;
  const Base: typeof Raft = algorithm.snapshots ? RaftWithSnapshots : Raft;
  return class extends Base {
    constructor(env: Env, saved: Saved) {
      super(maxSizePerMsg === 0 ? withSingleEntries(env) : env, saved, {
        election: millis(electionTick),
        heartbeat: millis(heartbeatTick),
      });
    }

    override resetElectionTimer(): void {
      this.env.setTimer('election', millis(electionTick), millis(electionTick + electionSpread));
    }
  };
});
