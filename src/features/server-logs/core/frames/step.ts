/** What a frame is made of: something that happened to one node, as lines tell it. */
import { message, type NodeId, type RaftState, type Term } from '#raft';
import type { Flight, FrameEvent, NodeView } from '#sim';
import type { Place, Role } from '../facts.ts';
import type { Ending } from '../lifetimes.ts';
import type { Micros } from '../time.ts';

/** What a line says, for a sentence. Members are named as in the report. */
export interface StepDescription {
  readonly what:
    | ('begin' | 'started' | Ending | Role | 'campaign' | 'asked' | 'unheard' | 'cast' | 'rejected' | 'ignored' | 'granted' | 'denied')
    | ('higher-term' | 'lower-term' | 'no-quorum' | 'follows' | 'lost-leader' | 'transfer' | 'members' | 'restored' | 'no-space')
    | ('cut' | 'connected' | 'pre-vote' | 'no-longer-leads' | 'exited')
    // Only traces tell these.
    | ('vote-request' | 'entries' | 'no-entries' | 'refuses' | 'heartbeats' | 'heartbeat' | 'alive' | 'matches' | 'no-match')
    | ('proposed' | 'change' | 'saved' | 'committed' | 'appends' | 'sends');
  readonly who: string;
  /** '': nobody else. */
  readonly other: string;
  /** 0: the line names none. */
  readonly term: Term;
  /** Entries that it is about, by their indexes. */
  readonly first?: number;
  readonly last?: number;
}

export const STATES: Readonly<Record<Role, RaftState>> = {
  follower: 'StateFollower',
  'pre-candidate': 'StatePreCandidate',
  candidate: 'StateCandidate',
  leader: 'StateLeader',
};

export type ViewChange = (view: NodeView) => Partial<NodeView>;

/** A message between two lines; it gets its number when it is sent. */
export interface ObservedMessage {
  id: number;
  readonly flight: Omit<Flight, 'id' | 'sentIn'>;
}

export interface LogStep {
  readonly at: Micros;
  readonly node: NodeId;
  readonly line: Place | undefined;
  readonly says: StepDescription;
  /** What came of it. */
  readonly then?: readonly StepDescription[];
  /** Undefined: a line says something; nothing else is known to have happened. */
  readonly event?: FrameEvent | undefined;
  readonly change?: ViewChange | undefined;
  /** What it tells of a member whose log is missing. */
  readonly about?: { readonly node: NodeId; readonly change: ViewChange } | undefined;
  readonly sends?: readonly ObservedMessage[] | undefined;
  readonly ends?: ObservedMessage | undefined;
}

type Fields = Parameters<typeof message>;

interface Travel {
  readonly sentAt: Micros;
  /** Undefined: it got lost. */
  readonly arrivedAt: Micros | undefined;
  /** How long one that got lost is seen. */
  readonly seenFor: Micros;
}

export function observedMessage(type: Fields[0], fields: Fields[1], { sentAt, arrivedAt, seenFor }: Travel): ObservedMessage {
  const isLost = arrivedAt === undefined;
  const fate = { status: isLost ? ('lost' as const) : ('flying' as const), lostBy: isLost ? ('cut' as const) : undefined };
  return { id: 0, flight: { message: message(type, fields), sentAt, due: arrivedAt ?? sentAt + seenFor, ...fate, copyOf: 0 } };
}

/** All together in the order of true time, each list in its own, and no effect before its cause. */
export function inCausalOrder(lists: readonly (readonly LogStep[])[]): readonly LogStep[] {
  const next = lists.map(() => 0);
  const steps: LogStep[] = [];
  const sent = new Set<ObservedMessage>();
  for (;;) {
    let best: LogStep | undefined;
    let from = 0;
    let isBestFree = false;
    for (const [i, list] of lists.entries()) {
      const step = list[next[i] ?? 0];
      if (step === undefined) continue;
      const isFree = step.ends === undefined || sent.has(step.ends);
      const isBetter = best === undefined || (isFree === isBestFree ? step.at < best.at : isFree);
      if (isBetter) [best, from, isBestFree] = [step, i, isFree];
    }
    if (best === undefined) return steps;
    next[from] = (next[from] ?? 0) + 1;
    for (const way of best.sends ?? []) sent.add(way);
    steps.push(best);
  }
}
