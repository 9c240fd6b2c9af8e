/** The built-in program of `algorithm: paper`: raft.ts with the cluster's timing, started from given logs if there are any. */
import type { GivenVolatileState, Program } from '#node';
import type { Env, Saved } from '../adapter/host.ts';
import { nativeProgram } from '../adapter/program-node.ts';
import { Raft } from './raft.ts';

export const PAPER_PROGRAM: Program = nativeProgram(({ electionTick, heartbeatTick, algorithm }) => {
  if (algorithm?.name !== 'paper') throw new Error(`A cluster with algorithm "${algorithm?.name}" needs its own program.`);
  const millis = (ticks: number): number => (ticks * algorithm.tick) / 1_000;
  return class extends Raft {
    constructor(env: Env, saved: Saved) {
      super(env, saved, { election: millis(electionTick), heartbeat: millis(heartbeatTick) });
      if (saved.given !== undefined) continueFrom(this, saved.given);
    }
  };
});

/** Puts a node into the volatile state of its row. A leader sends its first AppendEntries after a millisecond, so the given state is seen. */
function continueFrom(raft: Raft, { commitIndex, leader }: GivenVolatileState): void {
  raft.commitIndex = commitIndex;
  raft.applyCommitted();
  if (leader === undefined) return;
  raft.role = 'leader';
  raft.nextIndex = { ...leader.nextIndex };
  raft.matchIndex = { ...leader.matchIndex };
  raft.env.clearTimer('election');
  for (const peer of raft.env.peers) raft.env.setTimer(`heartbeat ${peer}`, 1);
}
