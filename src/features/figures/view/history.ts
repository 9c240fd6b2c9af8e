/** The transitions of Figure 4 and the terms of Figure 5, read from the lanes of the timeline. */
import type { NodeId, Term } from '#raft';
import type { FrameNumber, Role } from '#sim';
import type { Lanes, RolePiece } from '#view/timeline';

export const FIGURE_ROLES = ['down', 'follower', 'candidate', 'leader'] as const;
export type FigureRole = (typeof FIGURE_ROLES)[number];

export const TRANSITIONS = ['start', 'timeout', 'retry', 'win', 'concede', 'stepDown'] as const;
export type Transition = (typeof TRANSITIONS)[number];

const TRANSITION_BETWEEN: Readonly<Record<FigureRole, Partial<Record<FigureRole, Transition>>>> = {
  down: { follower: 'start' },
  // The only node of a cluster wins in the step of its timeout.
  follower: { candidate: 'timeout', leader: 'win' },
  candidate: { candidate: 'retry', leader: 'win', follower: 'concede' },
  leader: { follower: 'stepDown' },
};

export function figureRole(role: Role): FigureRole {
  return FIGURE_ROLES.find((each) => each === role) ?? 'down';
}

interface RoleChange extends RolePiece {
  readonly node: NodeId;
  readonly before: RolePiece | undefined;
}

/** Returns the changes of role or term up to a frame, oldest first. */
function changesUpTo({ roles }: Lanes, frame: FrameNumber): readonly RoleChange[] {
  return roles
    .flatMap((pieces, i) => pieces.map((piece, at) => ({ ...piece, node: i + 1, before: pieces[at - 1] })))
    .filter(({ from, role, term, before }) => from <= frame && (role !== before?.role || term !== before.term))
    .sort((a, b) => a.from - b.from);
}

/** Returns undefined if the last change of role is not in Figure 4, such as a crash. */
export function lastTransition(lanes: Lanes, frame: FrameNumber): { readonly node: NodeId; readonly transition: Transition } | undefined {
  const last = changesUpTo(lanes, frame).findLast(({ role, before }) => role !== before?.role || role === 'candidate');
  const transition = last?.before && TRANSITION_BETWEEN[figureRole(last.before.role)][figureRole(last.role)];
  return last && transition && { node: last.node, transition };
}

export const PHASES = ['election', 'leader', 'none'] as const;

/** A part of the cluster's highest term. It lasts until the next one. */
export interface TermPhase {
  readonly from: FrameNumber;
  readonly term: Term;
  readonly phase: (typeof PHASES)[number];
  /** 0 if the term has no running leader. */
  readonly leader: NodeId;
}

export function termPhases(lanes: Lanes, frame: FrameNumber): readonly TermPhase[] {
  const latest = new Map<NodeId, RoleChange>();
  const phases: TermPhase[] = [];
  for (const change of changesUpTo(lanes, frame)) {
    latest.set(change.node, change);
    const last = phases.at(-1);
    const term = Math.max(last?.term ?? 0, change.term);
    const inTerm = [...latest.values()].filter((each) => each.term === term);
    const leader = inTerm.find(({ role }) => role === 'leader')?.node ?? 0;
    const phase = leader !== 0 ? 'leader' : inTerm.some(({ role }) => role === 'candidate') ? 'election' : 'none';
    if (last?.term !== term || last.phase !== phase) phases.push({ from: change.from, term, phase, leader });
  }
  return phases;
}
