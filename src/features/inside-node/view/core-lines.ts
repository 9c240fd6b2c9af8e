/** The lines of the core's box: its input, the path of that input through `Step`, and its two counters. */

import type { RaftState } from '#raft';
import { type ClusterSetup, type NodeView, tickOf, type VirtualTime } from '#sim';
import type { CoreInput } from '../core/index.ts';
import type { InsideText } from '../text/index.ts';

const STEP_FUNCTIONS: Readonly<Record<RaftState, string>> = {
  StateFollower: 'stepFollower',
  StatePreCandidate: 'stepCandidate',
  StateCandidate: 'stepCandidate',
  StateLeader: 'stepLeader',
};

/** Returns the term check and the function that handled the message; nothing for an input that is no message. */
export function stepLines(input: CoreInput | undefined, { inside: { core } }: InsideText): readonly string[] {
  if (input?.terms === undefined) return [];
  const { message, own } = input.terms;
  const sign = message > own ? '>' : message < own ? '<' : '=';
  const check = message === 0 ? core.noTerm : core.termCheck(`${message} ${sign} ${own}`);
  return [check, input.role === undefined ? core.endsInStep : `Step → ${STEP_FUNCTIONS[input.role]}`];
}

export interface Counter {
  readonly name: 'heartbeatElapsed' | 'electionElapsed';
  readonly ticks: number;
  /** 0 if the counter does not run. */
  readonly limit: number;
}

/** Returns the counters `passed` ticks after `node`. A counter that has just expired is at its limit. */
export function countersOf(node: NodeView, passed: number, setup: ClusterSetup): readonly Counter[] {
  const periodic = (elapsed: number, limit: number) => ({ ticks: ((elapsed + passed - 1) % limit) + 1, limit });
  const leads = node.state === 'StateLeader';
  const waiting = { ticks: node.electionElapsed + passed, limit: node.electionTimeout };
  return [
    { name: 'heartbeatElapsed', ...(leads ? periodic(node.heartbeatElapsed, setup.heartbeatTick) : { ticks: 0, limit: 0 }) },
    { name: 'electionElapsed', ...(leads ? periodic(node.electionElapsed, setup.electionTick) : waiting) },
  ];
}

/** Returns the ticks of the node's clock since its latest event. */
export function ticksSince(node: NodeView, time: VirtualTime, setup: ClusterSetup): number {
  if (node.paused || node.saving) return 0;
  return Math.max(0, Math.floor(((node.clockStoppedAt ?? time) - node.asOf) / tickOf(setup, node.faults)));
}
