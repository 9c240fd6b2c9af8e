/**
 * The model of a space-time diagram, without pixels. The screen, images, Mermaid and the Text view all read it.
 *
 * Invariants:
 * - `items` are in the order of their steps, and none is later than `to`.
 * - An arrow's source stands before its end.
 */
import type { Index, NodeId, Term } from '#raft';
import type { ClusterSetup, Flight, Frame, FrameNumber, Pair, Role, Side, VirtualTime } from '#sim';
import type { EntryCell } from '../../log/entry-cell.ts';

/** `story`: the key events and their messages. `messages`: also every other message. `all`: also every disk write. */
export type Detail = 'story' | 'messages' | 'all';

export interface DiagramOptions {
  readonly detail?: Detail;
  /** With more detail than the story, the steps before this many latest commands fold into one band. */
  readonly lastCommands?: number | undefined;
  /** The bands that the user has opened. */
  readonly opened?: readonly Band[];
  /** Draws the round of heartbeats or the steady write that the last step belongs to, although it is routine. */
  readonly showsLastRound?: boolean;
  /** The concepts that a lesson has not introduced yet. */
  readonly hidden?: readonly string[];
  /** A lesson's question is open, so a denial or a rejection at the last step is omitted, as on the stage. */
  readonly isAsking?: boolean;
  /** A node that keeps a lane of its own in a large cluster. */
  readonly wanted?: NodeId | undefined;
  /** The most key events that are drawn. Earlier ones fold into one band. */
  readonly limit?: number;
  /** Above this number of nodes, most of them share one lane. */
  readonly maxLanes?: number;
  /** Keys, values and command lines are not shortened. */
  readonly hasWholeText?: boolean;
}

export interface AtStep {
  readonly step: FrameNumber;
  readonly time: VirtualTime;
}

export interface LaneState {
  readonly role: Role;
  /** 0 before the first term, and while a lesson hides terms. */
  readonly term: Term;
  readonly isPaused: boolean;
}

export type Tone = 'good' | 'bad' | 'plain' | 'alarm';

interface MarkBase {
  /** The mark in words. */
  readonly says: string;
  /** It stands for entries that the event's other entries, or its snapshot, replace. */
  readonly isOverwritten?: boolean;
}

/** A word that answers a request has the short form `answer`. */
export type Mark = MarkBase &
  (
    | { readonly type: 'cell'; readonly cell: EntryCell; readonly index: Index }
    | { readonly type: 'word'; readonly text: string; readonly tone: Tone; readonly answer?: string }
    | { readonly type: 'snapshot'; readonly text: string }
    | { readonly type: 'commit'; readonly term: Term }
    | { readonly type: 'crash' | 'disk' }
  );

/** The client's part of an event. With `silence`, the client stops waiting. */
export interface Call {
  readonly type: 'request' | 'response' | 'silence';
  readonly lines: readonly string[];
  readonly tone: Tone;
}

/** The effect of one step on one node. An event without marks is only the end of an arrow. */
export interface DiagramEvent extends AtStep {
  readonly type: 'event';
  readonly node: NodeId;
  /** The state of its lane from here on, if that changes. */
  readonly state: LaneState | undefined;
  readonly marks: readonly Mark[];
  /** A few words beside the marks, which are drawn where there is room. */
  readonly note?: { readonly text: string; readonly tone: Tone } | undefined;
  readonly call?: Call | undefined;
  /** On the shared lane, the number of nodes that do the same. */
  readonly count?: number;
}

/** The place at which a message is lost. */
export interface Loss extends AtStep {
  readonly type: 'loss';
  /** It is lost as it is sent. */
  readonly isImmediate: boolean;
}

/** The steps after `after`, up to and including `step`, folded. `earlier` is all that exceeds the limit, and `common` the beginning that two compared runs share. */
export interface Band extends AtStep {
  readonly type: 'band';
  readonly kind: 'routine' | 'elections' | 'earlier' | 'common';
  readonly after: FrameNumber;
  /** From the longest to the shortest. */
  readonly wordings: readonly string[];
  /** The nodes' states at its end, if they change in it. */
  readonly states?: readonly LaneState[];
}

/** A command whose effect neither a lane nor an arrow shows, such as a partition or a slow disk. */
export interface Divider extends AtStep {
  readonly type: 'divider';
  readonly wordings: readonly string[];
  /** The groups of the partition from here on; empty without one. */
  readonly groups: Groups;
}

export type Groups = readonly (readonly NodeId[])[];

/** A scene names the part of the diagram that ends with it. */
interface SceneEnd extends AtStep {
  readonly type: 'scene';
  readonly name: string;
}

export type Item = DiagramEvent | Loss | Band | Divider | SceneEnd;

export interface Arrow {
  /** One message, or several that leave one event and are lost together or belong to the shared lane. */
  readonly flights: readonly [Flight, ...Flight[]];
  readonly from: DiagramEvent;
  /** `waiting`: a person or a paused node holds it up. */
  readonly to: DiagramEvent | Loss | 'flying' | 'waiting';
  /** A heartbeat or an empty AppendEntries, or the plain reply to one. */
  readonly isRoutine: boolean;
  /** For a reply, the step in which its request arrived. */
  readonly askedIn: FrameNumber | undefined;
}

export interface Lanes {
  /** The nodes with a lane of their own, ascending. */
  readonly own: readonly NodeId[];
  /** The nodes that share the last lane. */
  readonly shared: readonly NodeId[];
}

export interface Diagram {
  readonly from: AtStep;
  readonly to: AtStep;
  readonly setup: ClusterSetup;
  readonly lanes: Lanes;
  /** The nodes' states at the start; that of node i is at i - 1. */
  readonly states: readonly LaneState[];
  /** The partition at the start. */
  readonly groups: Groups;
  readonly items: readonly Item[];
  readonly arrows: readonly Arrow[];
  /** Set in a comparison. */
  readonly pairing?: Pairing;
}

/** Two diagrams that share their columns. */
export interface Pairing {
  /** The position of the diagram that has this pairing. */
  readonly side: Side;
  readonly diagrams: Pair<Diagram>;
  /** Returns a negative number if the first run's step comes before the second's, and 0 if they coincide. */
  readonly order: (steps: Pair<FrameNumber>) => number;
  /** The event in which the runs first differ, in either diagram. */
  readonly deciding: DiagramEvent | undefined;
}

/** Returns the position of a node's lane, from 0. */
export function laneOf({ own }: Lanes, node: NodeId): number {
  const position = own.indexOf(node);
  return position < 0 ? own.length : position;
}

export function laneCount({ own, shared }: Lanes): number {
  return own.length + (shared.length > 0 ? 1 : 0);
}

export function hasContent({ state, marks, call }: DiagramEvent): boolean {
  return state !== undefined || marks.length > 0 || call !== undefined;
}

export function atStep({ number, time }: Frame): AtStep {
  return { step: number, time };
}
