/** The claims about leaders and elections. */
import type { NodeId, Term } from '#raft';
import type { VirtualTime } from '#sim';
import type { Leadership, LostCampaigns } from '../../summary/facts.ts';
import type { Part } from './instances.ts';
import type { Request } from './requests.ts';

/** `dropped`: by the user or a filter. `lost`: by random message loss. */
export type SilenceCause = 'cut' | 'dropped' | 'lost' | 'held' | 'late' | 'behind-snapshot' | 'slow-disk' | 'clock-skew';

export type Slowness = 'latency' | 'disks';

export interface LeaderFacts {
  // Who has won.
  elected: { node: NodeId; term: Term };
  reelected: { node: NodeId };
  'took-over': { node: NodeId };
  'many-leaders': { count: number; time: VirtualTime };
  /** `count` and `lastTerm` are those of all wins in the range. */
  wins: { parts: readonly (Part & { readonly term: Term })[]; count: number; lastTerm: Term };
  'stepped-down': { node: NodeId };

  // A leader that has stayed. `wereCandidates` is false if some rival only asked for pre-votes.
  'led-throughout': { node: NodeId };
  leads: { node: NodeId };
  stayed: { node: NodeId; rivals: readonly NodeId[]; wereCandidates: boolean };
  'not-elected': { nodes: readonly NodeId[] };

  // What failed campaigns have done to a term.
  rejoined: { nodes: readonly NodeId[]; leader: NodeId };
  'kept-term': { nodes: readonly NodeId[] };
  'raised-term': { node: NodeId };

  // No leader. `term` is 0 if there has never been one.
  'no-leader-after': { failures: number };
  'failed-elections': { count: number };
  'none-elected': { term: Term };
  'late-votes': { slowness: Slowness | undefined; least: VirtualTime; longestTimeout: VirtualTime };

  // Why a leader fell. `isLatest`: it was the last of several.
  'timed-out': { follower: NodeId; leader: NodeId; cause: SilenceCause; isLatest: boolean };
  'heard-nothing': { follower: NodeId; leader: NodeId; isLatest: boolean };
  'leader-stopped': { leader: NodeId; isDiskFull: boolean; isLatest: boolean };
  /** `isTold`: the headline has said that the node stepped down. */
  'learned-term': { node: NodeId; sender: NodeId; term: Term; isTold?: boolean };
  'handed-over': { node: NodeId; to: NodeId };
  'lost-quorum': { node: NodeId; isTold?: boolean };
  'left-voters': { node: NodeId };

  // How its successor won.
  'voted-for': { node: NodeId; term: Term };
  'requests-dropped': { candidate: NodeId; isPreVote: boolean; areAll: boolean };
  'leader-in-between': { node: NodeId; term: Term; winner: NodeId };
  'only-holder-wins': { request: Request };
  'power-failure': { request: Request };
  'commit-forgotten': { request: Request; node: NodeId };
  'cut-off-leader': { node: NodeId; term: Term };
  'paused-leader': { node: NodeId; term: Term };

  // Why leaders do not last. `deaf` cannot hear the leader.
  'will-fall': { leader: NodeId; deaf: readonly NodeId[]; isCertain: boolean };
  duel: { nodes: readonly NodeId[] };
  'deposed-again': { deaf: readonly NodeId[] };

  // The lines of a summary.
  'leaders-listed': { leaders: readonly Leadership[] };
  'leaders-counted': { first: Leadership; count: number; nodes: readonly NodeId[]; last: Leadership };
  campaigned: { campaigns: LostCampaigns };
  'several-campaigned': { nodes: readonly NodeId[]; count: number };
  'failed-terms': { terms: readonly Term[] };
}
