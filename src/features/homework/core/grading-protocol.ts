/** The messages between the page and the worker that reads and replays submissions. */
import type { Source } from '#input';
import type { Entry, Received } from './entry.ts';
import type { Assignment } from './format.ts';
import type { Versions } from './versions.ts';

export interface ReadRequest {
  readonly sources: readonly Source[];
}

/** Null follows the last one. */
export type ReadReply = Received | null;

export interface MarkRequest {
  readonly assignment: Assignment;
  readonly versions: Versions;
  readonly language: string;
  readonly received: readonly Received[];
}

/** There is one for each received item, in their order. */
export type MarkReply = Entry;
