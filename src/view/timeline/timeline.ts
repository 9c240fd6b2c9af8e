/** The run as a line: a tape of terms and leaders by frame number. */

import type { NodeId, Term } from '#raft';
import type { Frame, FrameNumber } from '#sim';
import { leaderOf } from '#sim';

/** A stretch of frames with the same highest term and the same leader (0 = nobody leads). */
export interface TapePiece {
  readonly from: FrameNumber;
  readonly term: Term;
  readonly leader: NodeId;
  /** If that term has no leader, the node that still leads an earlier term. */
  readonly earlierLeader?: { readonly id: NodeId; readonly term: Term };
}

export function tapePiece(frame: Frame): TapePiece {
  const term = frame.nodes.reduce((highest, node) => Math.max(highest, node.term), 0);
  const leader = leaderOf(frame);
  if (leader === undefined || leader.term === term) return { from: frame.number, term, leader: leader?.id ?? 0 };
  return { from: frame.number, term, leader: 0, earlierLeader: { id: leader.id, term: leader.term } };
}

/** Adds a frame to a tape; the same array when nothing changed. */
export function extendTape(tape: readonly TapePiece[], frame: Frame): readonly TapePiece[] {
  const piece = tapePiece(frame);
  const last = tape.at(-1);
  const hasSameLeader = last?.leader === piece.leader && last.earlierLeader?.id === piece.earlierLeader?.id;
  if (hasSameLeader && last.term === piece.term) return tape;
  return [...tape, piece];
}
