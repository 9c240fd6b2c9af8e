/** A step is one event at one node, as the logs show it. Each step becomes a frame. */
import { message, type NodeId, type RaftState, type Term } from '#raft';
import type { Flight, FrameEvent, NodeView } from '#sim';
import type { Place, Role } from '../facts.ts';
import type { Ending } from '../lifetimes.ts';
import type { Micros } from '../time.ts';

/** The content of one sentence about a step. Members are named by their labels in the report. */
export interface StepDescription {
  readonly what:
    | ('begin' | 'started' | Ending | Role | 'campaign' | 'asked' | 'unheard' | 'cast' | 'rejected' | 'ignored' | 'granted' | 'denied')
    | ('higher-term' | 'lower-term' | 'no-quorum' | 'follows' | 'lost-leader' | 'transfer' | 'members' | 'restored' | 'no-space')
    | ('cut' | 'connected' | 'pre-vote' | 'no-longer-leads' | 'exited')
    // Only traces produce the following kinds.
    | ('vote-request' | 'entries' | 'no-entries' | 'refuses' | 'heartbeats' | 'heartbeat' | 'alive' | 'matches' | 'no-match')
    | ('proposed' | 'change' | 'saved' | 'committed' | 'appends' | 'sends');
  readonly who: string;
  /** The other member involved, or '' if there is none. */
  readonly other: string;
  /** The term, or 0 if the line names none. */
  readonly term: Term;
  /** The indexes of the first and the last entry concerned. */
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

/** A message that is reconstructed from the logs. Its `id` is 0 until `observedFrames` reaches the step that sends it. */
export interface ObservedMessage {
  id: number;
  readonly flight: Omit<Flight, 'id' | 'sentIn'>;
}

export interface LogStep {
  readonly at: Micros;
  readonly node: NodeId;
  readonly line: Place | undefined;
  readonly says: StepDescription;
  /** The consequences of the event that `says` describes. */
  readonly then?: readonly StepDescription[];
  /** The frame's event. Without one, the frame gets an event of the type `line`. */
  readonly event?: FrameEvent | undefined;
  readonly change?: ViewChange | undefined;
  /** A change that this step implies for another node, whose log is missing. */
  readonly about?: { readonly node: NodeId; readonly change: ViewChange } | undefined;
  readonly sends?: readonly ObservedMessage[] | undefined;
  /** The message that arrives in this step. */
  readonly ends?: ObservedMessage | undefined;
}

type Fields = Parameters<typeof message>;

interface Travel {
  readonly sentAt: Micros;
  /** The time of arrival, or undefined if the message was lost. */
  readonly arrivedAt: Micros | undefined;
  /** How long a lost message stays visible. */
  readonly seenFor: Micros;
}

export function observedMessage(type: Fields[0], fields: Fields[1], { sentAt, arrivedAt, seenFor }: Travel): ObservedMessage {
  const isLost = arrivedAt === undefined;
  const fate = { status: isLost ? ('lost' as const) : ('flying' as const), lostBy: isLost ? ('cut' as const) : undefined };
  return { id: 0, flight: { message: message(type, fields), sentAt, due: arrivedAt ?? sentAt + seenFor, ...fate, copyOf: 0 } };
}

/**
 * Merges the lists by time. Each list keeps its order, and a step that receives a message waits for the step that sends it, unless every
 * list is waiting.
 */
export function inCausalOrder(lists: readonly (readonly LogStep[])[]): readonly LogStep[] {
  const next = lists.map(() => 0);
  const steps: LogStep[] = [];
  const sent = new Set<ObservedMessage>();
  for (;;) {
    let best: LogStep | undefined;
    let from = 0;
    let isBestReady = false;
    for (const [i, list] of lists.entries()) {
      const step = list[next[i] ?? 0];
      if (step === undefined) continue;
      const isReady = step.ends === undefined || sent.has(step.ends);
      const isBetter = best === undefined || (isReady === isBestReady ? step.at < best.at : isReady);
      if (isBetter) [best, from, isBestReady] = [step, i, isReady];
    }
    if (best === undefined) return steps;
    next[from] = (next[from] ?? 0) + 1;
    for (const sentMessage of best.sends ?? []) sent.add(sentMessage);
    steps.push(best);
  }
}
