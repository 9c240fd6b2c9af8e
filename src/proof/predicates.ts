/**
 * The situations that a user can search for. Some are legal but surprising, some need a broken rule, and some are very long waits. A goal
 * is called with every frame of a run in order, and resets its state when a new run begins.
 */
import { type Frame, isSplitAmongAllVoters, LIMITS, lastIndexOf, type NodeView, type PropertyName, type VirtualTime } from '#sim';
import type { SearchGoal } from './search.ts';

export const PREDICATES = [
  'two-leaders',
  'committed-lost',
  'stale-read',
  'no-leader',
  'nothing-commits',
  'stuck-joint',
  'split-vote',
  'overwritten',
] as const;
export type PredicateName = (typeof PREDICATES)[number];

/** A wait counts as stuck after this many of the shortest election timeouts. */
const STUCK_AFTER_TIMEOUTS = 10;

/** Returns the goal with the given name. `timeout` is the shortest election timeout of the searched clusters, in virtual microseconds. */
export function goalOf(name: PredicateName, timeout: VirtualTime): SearchGoal {
  const stuckAfter = STUCK_AFTER_TIMEOUTS * timeout;
  switch (name) {
    case 'two-leaders':
      return { holds: ({ nodes }) => nodes.filter(leads).length > 1 };
    case 'committed-lost':
      return { holds: (frame) => breaks(frame, LOST) };
    case 'stale-read':
      return { holds: (frame) => breaks(frame, ['fresh-reads']) };
    case 'no-leader':
      return { holds: lasting(({ nodes }) => mostAreUp(nodes) && !nodes.some(leads), stuckAfter) };
    case 'nothing-commits':
      return { holds: lasting(waitsForCommit, stuckAfter, ({ nodes }) => nodes.reduce((most, { commit }) => Math.max(most, commit), 0)) };
    case 'stuck-joint':
      return {
        holds: lasting(
          ({ nodes }) => nodes.some(leadsJointly),
          stuckAfter,
          ({ nodes }) => nodes.find(leadsJointly)?.term ?? 0,
        ),
      };
    case 'split-vote':
      return { holds: (frame) => isSplitAmongAllVoters(frame) };
    default:
      return { holds: ({ facts }) => facts.some((fact) => fact.type === 'ConflictFound') };
  }
}

/** The properties that the loss of a committed entry violates. */
const LOST: readonly PropertyName[] = ['committed-kept', 'leader-completeness', 'state-machine-safety', 'recovered'];

function breaks({ violations }: Frame, properties: readonly PropertyName[]): boolean {
  return violations.some(({ property, expected }) => !expected && properties.includes(property));
}

/** Returns a predicate that is true once `holds` has been true in every frame for `micros`. The wait restarts when `mark` changes. */
function lasting(holds: (frame: Frame) => boolean, micros: VirtualTime, mark: (frame: Frame) => number = () => 0): SearchGoal['holds'] {
  let since = 0;
  let seen: number = LIMITS.frames;
  let last = 0;
  return (frame) => {
    const now = mark(frame);
    // A lower frame number than before means that a new run has begun.
    if (frame.number < seen || now !== last || !holds(frame)) since = frame.time;
    seen = frame.number;
    last = now;
    return frame.time - since >= micros;
  };
}

function leads({ health, paused, state }: NodeView): boolean {
  return health === 'up' && !paused && state === 'StateLeader';
}

function leadsJointly(node: NodeView): boolean {
  return leads(node) && node.conf.votersOutgoing.length > 0 && node.conf.autoLeave;
}

function mostAreUp(nodes: readonly NodeView[]): boolean {
  return nodes.filter(({ health, paused }) => health === 'up' && !paused).length * 2 > nodes.length;
}

/** Returns true if a majority is running, and a leader has uncommitted entries. */
function waitsForCommit({ nodes }: Frame): boolean {
  return mostAreUp(nodes) && nodes.some((node) => leads(node) && lastIndexOf(node.log) > node.commit);
}
