/** The claims about configurations, the history of a request, snapshots, notable facts, and how a violation came about. */
import type { ConfState, Index, NodeId, Term } from '#raft';
import type { Half, VirtualTime } from '#sim';
import type { Attempt, ReadService } from '../../summary/facts.ts';
import type { Note, NoteKind } from '../../summary/notes.ts';
import type { Part } from './instances.ts';
import type { Request } from './requests.ts';

/** Why the attempt before a retry got no response, as far as the frames prove it. */
export type RetryCause =
  | { readonly type: 'refused'; readonly refusal: NonNullable<Attempt['refused']> }
  | { readonly type: 'lost' | 'down' | 'paused'; readonly node: NodeId }
  | { readonly type: 'unanswered' };

export interface HistoryFacts {
  /** The result of `count` committed changes. `wasJoint`: one of them has entered joint consensus. */
  configuration: { before: ConfState; after: ConfState; count: number; wasJoint: boolean };
  /** Too few of the old or of the new voters can take part. */
  'joint-blocked': { half: Half; isNew: boolean };
  /** A copy of the request's proposal was committed as this entry. */
  'change-repeated': { request: Request; index: Index };
  /** These removed nodes do not know of it. The elections of the `campaigners` among them have had this effect. */
  unaware: { nodes: readonly NodeId[]; campaigners: readonly NodeId[]; effect: 'deposes' | 'ignored' | 'none' };
  /** These voters of the latest configuration still use an earlier one, too few of whose voters run. */
  'change-unknown': { nodes: readonly NodeId[] };
  'left-out': { node: NodeId; leader: NodeId };
  'no-machine': { nodes: readonly NodeId[] };
  'removed-still-leads': { node: NodeId };

  /** `nodes` are those at which the client has asked again, in that order. */
  retried: { request: Request; nodes: readonly NodeId[]; cause: RetryCause };
  /** Without `isRetry`, the network has duplicated the proposal. */
  repeated: { request: Request; indexes: readonly Index[]; isRetry: boolean };
  'read-served': { request: Request; service: ReadService; isRaftexample: boolean };
  /** `isOver` is false while the read still waits. */
  'read-waited': { request: Request; node: NodeId; waitsFor: 'commit' | 'apply'; index: Index; isOver: boolean };
  'read-forgotten': { request: Request; node: NodeId };
  /** The read began before this write was committed, so it may return the older value. */
  'read-was-earlier': { request: Request; write: Request; value: string | null };
  'late-handover': { node: NodeId; to: NodeId };
  'slow-copy': { request: Request; node: NodeId; time: VirtualTime };

  'awaited-newcomer': { request: Request; node: NodeId; time: VirtualTime };
  'on-learners': { request: Request; nodes: readonly NodeId[] };
  'configuration-in-use': { request: Request; nodes: readonly NodeId[] };
  'configuration-undone': { request: Request };
  'target-caught-up': { node: NodeId; to: NodeId };
  /** The read was asked at this node before the scene. */
  'read-timed-out': { request: Request; node: NodeId };
  'sent-as-new': { request: Request };

  /** `snapshot` is 0 if there is none, or if several nodes have restarted. */
  recovered: { nodes: readonly NodeId[]; snapshot: Index };
  'vote-remembered': { node: NodeId; term: Term; candidate: NodeId };
  'snapshot-resent': { node: NodeId };
  'snapshots-taken': { nodes: readonly NodeId[]; index: Index };
  /** The leader had compacted its log further by the time that each of these snapshots arrived. */
  outrun: { node: NodeId; count: number };
  'keeps-tail': { node: NodeId; index: Index };
  'forgot-leader': { node: NodeId; winner: NodeId };
  'rival-ignored': { node: NodeId; leader: NodeId };

  /** Notes of one kind. Without parts, the run has had none. `isEarlier`: they precede the commands of the scene. */
  notes: {
    kind: NoteKind;
    parts: readonly (Part & Note)[] /** It includes the parts that another claim has told. */;
    total: number;
    isEarlier: boolean;
  };

  /** `winner` has won `term` with `votes`. `other` has won that term too, or has committed the entry `index`, with `majority`. */
  'disjoint-majorities': {
    winner: NodeId;
    term: Term;
    votes: readonly NodeId[];
    other: NodeId;
    majority: readonly NodeId[];
    index: Index | undefined;
  };
  'voted-for-both': { node: NodeId; term: Term; winners: readonly NodeId[] };
  /** The voter had the committed entry. `isOlderTerm`: the winner's log was still more up-to-date, because that entry was from an earlier term. */
  'voted-despite-entry': { node: NodeId; winner: NodeId; index: Index; isOlderTerm: boolean };
  'lost-entry-voted': { node: NodeId; winner: NodeId; index: Index };
  /** Another node had committed this later entry. */
  'read-outdated': { node: NodeId; hasLease: boolean; readIndex: Index; other: NodeId; index: Index };
  'logged-twice': { request: Request; isRetry: boolean };
  /** Without the second execution, the key would have had the value `instead`. */
  'executed-twice': { request: Request; isRetry: boolean; effect: { key: string; value: string; instead: string } | undefined };
}
