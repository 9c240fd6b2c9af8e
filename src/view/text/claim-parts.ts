/** Helpers that read the parts of a claim in the same way for every language. */
import type { NodeFailure } from '#node';
import type { ConfState, Message, NodeId } from '#raft';
import type { Absence, Hindrance, LagPart } from '../narrator/claims/followers.ts';
import type { Names } from '../narrator/claims/wording.ts';
import type { Note, NoteKind } from '../summary/notes.ts';

/** More leaders in between, or more faulty links, than this are only counted. */
export const MOST_NAMED_WINS = 2;

/** A sentence lists up to this many terms without a leader. If there are more, it gives only their number. */
export const MOST_LISTED_TERMS = 3;
export const MOST_NAMED_LINKS = 4;

/** Returns each node once, in ascending order. */
export function nodesOf(facts: readonly { readonly node: NodeId }[]): readonly NodeId[] {
  return [...new Set(facts.map(({ node }) => node))].sort((a, b) => a - b);
}

/** Returns the first item if all have the same key; otherwise undefined. */
export function shared<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item | undefined {
  return new Set(items.map((item) => JSON.stringify(keyOf(item)))).size === 1 ? items[0] : undefined;
}

export function mostOf(parts: readonly LagPart[]): number {
  return Math.max(...parts.map(({ count }) => count));
}

/** A sentence about several followers names a cause only if it is the same for all. */
export function sharedCause(parts: readonly LagPart[]): Hindrance | undefined {
  return shared(parts, ({ cause }) => cause)?.cause;
}

/** Names absent voters regardless of their causes. */
export function joined(absences: readonly Absence[]): Omit<Absence, 'cause'> {
  const nodes = absences.flatMap((absence) => absence.nodes).sort((a, b) => a - b);
  return { nodes, sites: absences.length === 1 ? absences[0]?.sites : undefined };
}

/** Says what distinguishes a configuration from an earlier one. */
export function changeOf({
  before,
  after,
}: {
  before: ConfState;
  after: ConfState;
}): 'joint' | 'left-joint' | 'voters' | 'learners' | 'none' {
  if (after.votersOutgoing.length > 0) return 'joint';
  if (before.votersOutgoing.length > 0) return 'left-joint';
  if (`${before.voters}` !== `${after.voters}`) return 'voters';
  return `${before.learners}` === `${after.learners}` ? 'none' : 'learners';
}

/** True if a heartbeat named a commit index beyond the node's log. */
export function hasLostEntries(failure: NodeFailure): boolean {
  return failure.code === 'assumption-broken' && failure.detail.startsWith('tocommit');
}

export function isGrantedVote({ type, reject }: Message): boolean {
  return type === 'MsgVoteResp' && !reject;
}

/** Notes of one kind, summed up. */
export interface Tally extends Pick<Note, 'arrival' | 'isRestart' | 'isAgain'> {
  readonly count: number;
  /** It includes the notes that another sentence has told. */
  readonly total: number;
  readonly nodes: readonly NodeId[];
}

export type Noted<Kind extends NoteKind> = Tally & { readonly last: Note<Kind>['subject'] };

/** For each kind, the clause for some notes, and the one for none. */
export type NoteWords = { readonly [Kind in NoteKind]: readonly [some: (noted: Noted<Kind>, names: Names) => string, none: string] };

export function notedOf(notes: readonly Note[], total: number): Noted<NoteKind> {
  const { subject, arrival } = notes.at(-1) as Note;
  const [isRestart, isAgain] = [notes.every((note) => note.isRestart), notes.every((note) => note.isAgain)];
  return { count: notes.length, total, nodes: nodesOf(notes), last: subject, arrival, isRestart, isAgain };
}
