/** The two sets of voters in a joint configuration. Each node has an outline for each set that it is in. */
import type { ConfState, NodeId } from '#raft';

export interface VoterSet {
  readonly name: 'old' | 'new';
  readonly voters: readonly NodeId[];
}

/** Both configurations during joint consensus; none otherwise. */
export function jointVoters({ voters, votersOutgoing }: ConfState): readonly VoterSet[] {
  if (votersOutgoing.length === 0) return [];
  const sorted = (ids: readonly NodeId[]) => [...ids].sort((a, b) => a - b);
  return [
    { name: 'old', voters: sorted(votersOutgoing) },
    { name: 'new', voters: sorted(voters) },
  ];
}

/** Pixels between a node and each outline. They differ so that both outlines show around a node that is in both sets. */
export const OUTLINE_PADDING = { old: 0.5, new: 4.5 } as const;
