/** A mark is something that the picture adds to the nodes, logs and messages. Topics create marks; the views draw each shape. */

import type { Entry, Index, NodeId } from '#raft';
import type { Flight } from '#sim';
import type { Majority } from '../frame/majority.ts';
import type { SnapshotContent } from '../log/contents.ts';
import type { TagColumn } from '../log/geometry.ts';
import { tallyText } from '../stage/tally.ts';
import type { Catalogue } from '../text/catalogue.ts';
import type { RegionCall } from './regions/calls.ts';
import type { AppendCheck } from './replication/append-check.ts';

/** The shapes, each with its anchor. */
type Shape =
  | { readonly shape: 'halo'; readonly node: NodeId }
  /** An arrow for the message that the node has just received. */
  | { readonly shape: 'cause'; readonly node: NodeId; readonly flight: Flight }
  /** An amber label for a timeout, a finished disk write or a command, which no message has caused. The wordings are ordered from long to short. */
  | { readonly shape: 'trigger'; readonly node: NodeId; readonly wordings: Lines }
  /** A few words beside a node. With `isOutside`, they say that it is not a member, which a badge says in the place of its role. */
  | {
      readonly shape: 'note';
      readonly node: NodeId;
      readonly words: (text: Catalogue) => string;
      readonly isProminent?: boolean;
      readonly isOutside?: boolean;
    }
  | { readonly shape: 'tally'; readonly node: NodeId; readonly majority: Majority }
  /** A labelled bar beside a node, of which `fraction` is left. */
  | { readonly shape: 'countdown'; readonly node: NodeId; readonly fraction: number; readonly lines: Lines }
  /** A tag at the client, and an arrow to the node or back. The wordings are ordered from long to short. */
  | {
      readonly shape: 'request';
      readonly node: NodeId;
      /** Absent for a request to raftexample. */
      readonly call?: RegionCall;
      readonly state: RequestState;
      /** The number of further requests that wait at the node, and have no mark. The wordings count them, unless `countsFurther` is false. */
      readonly further?: number;
      readonly wordings: (text: Catalogue, countsFurther?: boolean) => readonly RequestLines[];
      readonly arrow: 'request' | 'response' | undefined;
    }
  | LogShape;

export type RequestLines = readonly [request: string, outcome: string];
type Lines = (text: Catalogue) => readonly string[];
/**
 * `unknown`: the client got no response, so the request may or may not take effect.
 * `delayed`: it still waits, although it has succeeded in the compared run.
 */
export type RequestState = 'waiting' | 'delayed' | 'done' | 'stale' | 'lost' | 'failed' | 'unknown';
/** `rival` and `second-rival`: entries that conflict with the subject, and with each other. */
export type Tone = 'subject' | 'rival' | 'second-rival' | 'good' | 'bad' | 'read' | 'paused';

/** The shapes in a node's log row. */
type LogShape =
  /** An outline around an entry. */
  | { readonly shape: 'cell'; readonly node: NodeId; readonly index: Index; readonly tone?: Tone }
  /** Entries that the node no longer has, struck out above their places. */
  | { readonly shape: 'lost'; readonly node: NodeId; readonly entries: readonly Entry[] }
  /** One or two lines in a row, which shows the first tag of each kind. A `status` tag passes, and takes no column. */
  | {
      readonly shape: 'tag';
      readonly node: NodeId;
      readonly column: TagColumn | 'status';
      /** The first line is a bare list of voters, which only its column's title explains. */
      readonly isUntitled?: boolean;
      readonly lines: Lines;
      readonly tone?: Tone | undefined;
      /** Replacements for the first line where room is short, from long to short. */
      readonly brief?: Lines;
      /** The leader holds entries back from this follower. */
      readonly isPaused?: boolean;
      /** The follower's window of messages in flight, if it is shown. */
      readonly window?: { readonly used: number; readonly size: number };
    }
  /** An AppendEntries request above the row, with its consistency check. */
  | { readonly shape: 'check'; readonly node: NodeId; readonly check: AppendCheck }
  /** A line from this row's entry to an entry of another row. */
  | {
      readonly shape: 'comparison';
      readonly node: NodeId;
      readonly index: Index;
      readonly other: { readonly node: NodeId; readonly index: Index };
    }
  /** The leader's view of this follower, along its row. */
  | {
      readonly shape: 'progress';
      readonly node: NodeId;
      readonly match: Index;
      readonly next: Index;
      readonly inFlight: IndexRange | undefined;
      readonly lags: boolean;
      /** The leader does not know yet where the two logs match, or sends a snapshot. */
      readonly isProbed: boolean;
    }
  /** A block in place of the entries up to `compacted`. */
  | { readonly shape: 'snapshot'; readonly node: NodeId; readonly snapshot: SnapshotContent; readonly compacted: Index };

export type IndexRange = readonly [from: Index, to: Index];

export type Mark = Shape & {
  /** The mark as a sentence, for its tooltip, the Text view and the transcripts. */
  readonly describe: (text: Catalogue) => string;
  /** The meaning of a note, for its tooltip. */
  readonly explain?: (text: Catalogue) => string;
  /** Its name and meaning in the legend. */
  readonly legend?: (text: Catalogue) => readonly [name: string, meaning: string];
  /** It belongs to this step's event alone. Playback shows it only while time stands still, because it would flicker otherwise. */
  readonly isTransient?: boolean;
  /** The plain mark that replaces this emphasised one while time runs. */
  readonly whileRunning?: Mark;
  /** It is left out while a lesson's question is open. */
  readonly revealsAnswer?: boolean;
  /** The mark that replaces this one while a question is open, because a part of it could reveal the answer. */
  readonly whileAsking?: Mark;
  /** It is part of the leader's progress table, which a slide shows only if its scene points at it. */
  readonly isProgress?: boolean;
  /** It shows one of the cluster's options. A story leaves it out, because its titles say how its runs differ. */
  readonly isOption?: boolean;
  /** It is left out if a lesson's `hide` names one of these. */
  readonly concepts?: readonly ('terms' | 'timers' | 'votes' | 'logs' | 'commits' | 'progress')[];
};

export type MarkOf<Name extends Shape['shape']> = Extract<Mark, { readonly shape: Name }>;

export function marksOf<Name extends Shape['shape']>(marks: readonly Mark[], shape: Name, node?: NodeId): readonly MarkOf<Name>[] {
  return marks.filter((mark): mark is MarkOf<Name> => mark.shape === shape && (node === undefined || mark.node === node));
}

/** Returns a note beside a node. A prominent one is bold, and has priority over the node's role where room is short. */
export function note(node: NodeId, words: MarkOf<'note'>['words'], options?: Partial<MarkOf<'note'>>): Mark {
  return { shape: 'note', node, words, describe: (text) => text.marks.at(node, words(text)), ...options };
}

export function tag(node: NodeId, column: MarkOf<'tag'>['column'], lines: Lines, options?: Partial<MarkOf<'tag'>>): MarkOf<'tag'> {
  return {
    shape: 'tag',
    node,
    column,
    lines,
    describe: (text) => text.marks.at(node, lines(text).join(', ')),
    concepts: ['logs'],
    ...options,
  };
}

export function cell(node: NodeId, index: Index, options?: Partial<MarkOf<'cell'>>): Mark {
  return { shape: 'cell', node, index, describe: ({ marks }) => marks.cell(node, index), concepts: ['logs'], ...options };
}

const TALLY_CONCEPTS = { votes: ['votes'], 'pre-votes': ['votes'], copies: ['logs', 'commits'], confirmations: [], contacts: [] } as const;

export function tally(node: NodeId, majority: Majority): Mark {
  return {
    shape: 'tally',
    node,
    majority,
    describe: (text) => text.marks.at(node, tallyText(majority, text)),
    legend: ({ marks: { legend } }) => [legend.tally, legend.tallyMeans],
    revealsAnswer: true,
    concepts: TALLY_CONCEPTS[majority.of],
  };
}

/** Describes the marks. Two shapes that show the same fact give one sentence. */
export function markTexts(marks: readonly Mark[], text: Catalogue): readonly string[] {
  return [...new Set(marks.map(({ describe }) => describe(text)))];
}
