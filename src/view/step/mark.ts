/** A mark is something that the picture adds to the nodes, logs and messages. Topics create marks; the views draw each shape. */
import type { Index, NodeId } from '#raft';
import type { ClientCall } from '#sim';
import type { Majority } from '../frame/majority.ts';
import type { FirstPageCatalogue } from '../text/catalogue.ts';
import type { AppendCheck } from './replication/append-check.ts';

/** The shapes, each with its anchor. */
export type Shape =
  | { readonly shape: 'halo'; readonly node: NodeId }
  /** A few words beside a node. */
  | { readonly shape: 'note'; readonly node: NodeId; readonly words: (text: FirstPageCatalogue) => string; readonly isMinor?: boolean }
  | { readonly shape: 'tally'; readonly node: NodeId; readonly majority: Majority }
  /** A request on the client's tag. */
  | { readonly shape: 'request'; readonly node: NodeId; readonly call: ClientCall }
  | LogShape;

export type LogShape =
  /** An outline around an entry. */
  | { readonly shape: 'cell'; readonly node: NodeId; readonly index: Index }
  | { readonly shape: 'check'; readonly node: NodeId; readonly check: AppendCheck };

export type Mark = Shape & {
  /** The mark as a sentence, for its tooltip, the Text view and the transcripts. */
  readonly describe: (text: FirstPageCatalogue) => string;
  /** Its name and meaning in the legend. */
  readonly legend?: (text: FirstPageCatalogue) => readonly [name: string, meaning: string];
  /** It belongs to this step's event alone. Playback shows it only with the event's headline, because it would flicker otherwise. */
  readonly isTransient?: boolean;
  /** It is left out while a lesson's question is open. */
  readonly revealsAnswer?: boolean;
  /** It is left out if a lesson's `hide` names one of these. */
  readonly concepts?: readonly ('terms' | 'votes' | 'logs' | 'commits')[];
};

export type MarkOf<Name extends Shape['shape']> = Extract<Mark, { readonly shape: Name }>;

export function marksOf<Name extends Shape['shape']>(marks: readonly Mark[], shape: Name, node?: NodeId): readonly MarkOf<Name>[] {
  return marks.filter((mark): mark is MarkOf<Name> => mark.shape === shape && (node === undefined || mark.node === node));
}

/** Returns a note beside a node. A minor note is left out of slides and small pictures. */
export function note(node: NodeId, words: MarkOf<'note'>['words'], options?: Partial<MarkOf<'note'>>): Mark {
  return { shape: 'note', node, words, describe: (text) => text.marks.at(node, words(text)), ...options };
}

export function tally(node: NodeId, majority: Majority): Mark {
  const isOfCopies = majority.of === 'copies';
  return {
    shape: 'tally',
    node,
    majority,
    describe: ({ marks, ring }) => marks.tally(node, ring.majority.of[majority.of](majority.index), majority.halves),
    legend: ({ ring: { legend } }) => [legend.majority, legend[isOfCopies ? 'copies' : 'votes']],
    revealsAnswer: true,
    concepts: isOfCopies ? ['logs', 'commits'] : ['votes'],
  };
}
