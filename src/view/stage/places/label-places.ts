/** The places that a layout offers for the labels of its nodes. What the labels say, and how they look, is the same everywhere. */
import type { NodeId } from '#raft';
import type { NoteItem } from './note.ts';
import type { Slot } from './slot.ts';

export interface ClientSlot extends Slot {
  /** The slot could seem to belong to another node, so a line must join it to its own. */
  readonly isApart?: boolean;
}

/** Some items of a note, and the lines that they share. */
export interface NotePart {
  readonly lines: readonly Slot[];
  readonly items: readonly NoteItem[];
}

/** A place can depend on the labels that already stand, so the caller adds each label to the picture's space before it asks again. */
export interface LabelPlaces {
  readonly badge: (node: NodeId) => Slot | undefined;
  /** Returns at most one slot for each of the node's requests. */
  readonly clients: (node: NodeId, requests: number) => readonly ClientSlot[];
  readonly note: (node: NodeId, items: readonly NoteItem[]) => readonly NotePart[];
}
