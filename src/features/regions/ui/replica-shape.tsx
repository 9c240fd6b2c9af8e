/** The state of a replica as a small shape in the color of its text. Roles have the shapes that they have in the ring. */
import type { ReplicaState } from '../view/index.ts';

const PATHS: Readonly<Record<ReplicaState, string>> = {
  leader: 'M2 2h8v8H2Z',
  follower: 'M6 2a4 4 0 1 0 .01 0Z',
  candidate: 'M6 1l5 5-5 5-5-5Z',
  learner: 'M6 2l4.500 8h-9Z',
  uninitialized: 'M6 2a4 4 0 1 0 .01 0ZM2 10l8-8',
  missing: 'M2 6h1M5.500 6h1M9 6h1',
  down: 'M2 2l8 8M10 2l-8 8',
  stale: 'M6 1.500v6M6 9v1.500',
  removed: 'M2 6h8',
  tombstone: 'M6 1v10M3 4h6',
};

export function ReplicaShape({ state }: { readonly state: ReplicaState }) {
  return (
    <svg width="12" height="12" viewBox="0 0 12 12" aria-hidden="true">
      <path
        d={PATHS[state]}
        fill={state === 'leader' ? 'currentColor' : 'none'}
        stroke="currentColor"
        strokeWidth="1.5"
        strokeLinejoin="round"
      />
    </svg>
  );
}
